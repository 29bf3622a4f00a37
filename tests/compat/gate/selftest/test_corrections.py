import unittest

from gate.corrections import corrected

CORRECTION = {"where": {"kind": "fx", "party": "provider"}, "set": {"party": "payer"}}


class Corrections(unittest.TestCase):
    def test_only_an_object_with_every_stated_field_is_corrected(self) -> None:
        others = [{"kind": "transfer", "party": "provider"}, {"party": "provider"}]
        recorded = {"rows": [{"kind": "fx", "party": "provider", "amount": 1}, *others]}
        wanted = {"rows": [{"kind": "fx", "party": "payer", "amount": 1}, *others]}
        self.assertEqual(corrected(recorded, [CORRECTION]), wanted)
