"""Text forms of the numbers that JavaScript and jq round."""

from quorumbook.client.wide_numbers import with_text_forms


def test_json_fields_that_can_exceed_53_bits_are_always_repeated_as_strings() -> None:
    assert with_text_forms([{"order": {"client_order_id": 7, "expiry_ns": None, "lots": 7}}]) == [
        {
            "order": {
                "client_order_id": 7,
                "client_order_id_text": "7",
                "expiry_ns": None,
                "expiry_ns_text": None,
                "lots": 7,
            }
        }
    ]


def test_other_json_numbers_are_repeated_as_strings_only_above_53_bits() -> None:
    numbers = {"exact": 2**53 - 1, "digest": -(2**53) - 1, "ok": True, 5: 2**60}
    assert with_text_forms(numbers) == {**numbers, "digest_text": "-9007199254740993"}
