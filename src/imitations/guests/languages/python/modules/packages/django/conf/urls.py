from django.urls import include
from django.urls import re_path as url
