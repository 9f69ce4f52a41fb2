import json

from django import Http404, HttpRequest, HttpResponse


class JsonResponse(HttpResponse):
    def __init__(self, data, safe=True, **options):
        written = lambda one: one.isoformat() if hasattr(one, "isoformat") else str(one)
        super().__init__(json.dumps(data, default=written), content_type="application/json", **options)


class HttpResponseRedirect(HttpResponse):
    def __init__(self, place, **options):
        super().__init__(status=302, headers={"Location": place})


class HttpResponseNotFound(HttpResponse):
    def __init__(self, content="", **options):
        super().__init__(content, status=404)
