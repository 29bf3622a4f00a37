import unittest

from gate import metrics

PAGE = """\
# TYPE syndic_height gauge
syndic_height 7
# TYPE syndic_peer_bytes_in_total counter
syndic_peer_bytes_in_total{peer="AB"} 1
syndic_peer_bytes_in_total{peer="CD"} 2
"""


class MetricsTest(unittest.TestCase):
    def check(self, before: str, after: str, *wanted: str) -> None:
        changed = metrics.families(PAGE.replace(before, after))
        self.assertEqual(metrics.faults(metrics.families(PAGE), changed), list(wanted))

    def test_an_added_metric_or_label_passes(self) -> None:
        self.check("syndic_height 7", 'syndic_height{store="chain"} 7\nsyndic_new 1')

    def test_a_removed_metric_fails(self) -> None:
        self.check("syndic_height", "syndic_block_height", "removed: metric syndic_height")

    def test_a_metric_without_samples_fails(self) -> None:
        self.check("syndic_height 7\n", "", "removed: metric syndic_height")

    def test_a_removed_label_fails(self) -> None:
        self.check("{peer=", "{node=", "removed: label peer of metric syndic_peer_bytes_in_total")

    def test_a_changed_type_fails(self) -> None:
        self.check("gauge", "counter", "changed type: metric syndic_height was a gauge, is a counter")

    def test_totals_add_the_samples_of_a_metric(self) -> None:
        self.assertEqual(metrics.totals(PAGE), {"syndic_height": 7, "syndic_peer_bytes_in_total": 3})
