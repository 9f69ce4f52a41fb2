"""FastAPI's security dependencies, which read a request's API key, token or password."""
from types import SimpleNamespace

from _site import _typed, ask
from _web import _Login

from fastapi import Form, HTTPException

HTTPAuthorizationCredentials = HTTPBasicCredentials = SimpleNamespace


class _Scheme:
    challenge = "Bearer"
    # FastAPI before 0.122 refuses missing credentials with 403 instead of 401.
    was_forbidden = True

    def __init__(self, tokenUrl=None, name=None, auto_error=True, **options):
        self.name, self.refuses = name, auto_error

    @_typed([("request", "Request", None)])
    async def __call__(self, request):
        found = self._found(request)
        if found or not self.refuses:
            return found or None
        if self.was_forbidden and ask("is old", "fastapi"):
            has_other = self.challenge == "Bearer" and " " in request.headers.get("authorization", "")
            raise HTTPException(403, "Invalid authentication credentials" if has_other else "Not authenticated")
        raise HTTPException(401, "Not authenticated", {"WWW-Authenticate": self.challenge})


class HTTPBearer(_Scheme):
    def _found(self, request):
        scheme, _, token = request.headers.get("authorization", "").partition(" ")
        return scheme.lower() == "bearer" and token and SimpleNamespace(scheme=scheme, credentials=token)


class OAuth2PasswordBearer(_Scheme):
    was_forbidden = False

    def _found(self, request):
        found = HTTPBearer._found(self, request)
        return found and found.credentials


class HTTPBasic(_Scheme):
    challenge, was_forbidden = "Basic", False

    def _found(self, request):
        login = _Login(request.headers.get("authorization", ""))
        return login.type == "basic" and SimpleNamespace(username=login.username, password=login.password)


class APIKeyHeader(_Scheme):
    challenge = "APIKey"
    _found = lambda self, request: request.headers.get(self.name)


class APIKeyQuery(APIKeyHeader):
    _found = lambda self, request: request.query_params.get(self.name)


class APIKeyCookie(APIKeyHeader):
    _found = lambda self, request: request.cookies.get(self.name)


@_typed([("username", "str", Form), ("password", "str", Form), ("scope", "str", lambda: Form(""))])
def OAuth2PasswordRequestForm(username, password, scope):
    return SimpleNamespace(username=username, password=password, scopes=scope.split())
