from _stand_in import stand_ins_for

from werkzeug import exceptions, security

__getattr__ = stand_ins_for(__name__)
