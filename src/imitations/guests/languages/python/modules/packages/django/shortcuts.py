from django import HttpResponse, template
from django.http import HttpResponseRedirect


def render(request, name, context=None, status=200, **options):
    values = {"request": request}
    values.update(context or {})
    return HttpResponse(template(name, values), status=status)


def redirect(place, **options):
    return HttpResponseRedirect(place)
