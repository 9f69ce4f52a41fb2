from django import HttpResponse
from django.shortcuts import render


class View:
    def __init__(self, **options):
        for name in options:
            setattr(self, name, options[name])

    @classmethod
    def as_view(cls, **options):
        def view(request, **values):
            work = getattr(cls(**options), request.method.lower().replace("head", "get"), None)
            return work(request, **values) if work else HttpResponse(status=405)

        return view


class TemplateView(View):
    def get_context_data(self, **values):
        return values

    def get(self, request, **values):
        return render(request, self.template_name, self.get_context_data(**values))
