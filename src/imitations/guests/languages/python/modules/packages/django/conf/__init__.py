from django import settings
