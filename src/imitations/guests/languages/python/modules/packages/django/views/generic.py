from django.views import TemplateView, View
