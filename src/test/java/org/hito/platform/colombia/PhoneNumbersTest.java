package org.hito.platform.colombia;

import static org.assertj.core.api.Assertions.assertThat;

import org.hito.form.typed.TypedText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PhoneNumbersTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    +57 (604) 123-4567                  | tel:+576041234567
                    300.123.4567                        | tel:3001234567
                    604 4441234-102                     | tel:6044441234;ext=102
                    604 444 1234 Ext.102                | tel:6044441234;ext=102
                    6044441234 (extensión 7)            | tel:6044441234;ext=7
                    444-1234-102                        | tel:4441234;ext=102
                    444-1234                            | tel:4441234
                    3001234567 - 3109876543             | tel:3001234567 tel:3109876543
                    300 123 4567 310 987 6543           | tel:3001234567 tel:3109876543
                    300-123-4567 / 310-987-6543         | tel:3001234567 tel:3109876543
                    +57 300 1234567 y +57 310 9876543   | tel:+573001234567 tel:+573109876543
                    604 4441234 ext 102, 3109876543     | tel:6044441234;ext=102 tel:3109876543
                    604 4441234-102 - 3109876543        | tel:6044441234;ext=102 tel:3109876543
                    607 6561234 ext. 12 / 3112223344    | tel:6076561234;ext=12 tel:3112223344
            607 6561234 ext 12 311 222 3344     | tel:6076561234;ext=12 tel:3112223344
            Tel. 6561234, cel. 3112223344       | tel:6561234 tel:3112223344
            4441234 - 4445678                   | tel:4441234 tel:4445678
                    01 8000 123 456                     | tel:018000123456
                    606 3351125/26                      | tel:6063351125 tel:6063351126
                    Cel: 57 321 2223344                 | tel:+573212223344
                    +1 212-555-1234 x5                  | tel:+12125551234;ext=5
                    +49 30 1234-5678                    | tel:+493012345678
                    """)
    void eachNumberGetsItsOwnLink(String typed, String links) {
        assertThat(PhoneNumbers.all(TypedText.PHONE.read(typed)))
                .extracting(PhoneNumbers.PhoneNumber::link)
                .containsExactly(links.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "no tiene", "123 456", "30012345673109876543", "300 123 4567 - 12 34"})
    void whatIsNoNumberGetsNoLink(String typed) {
        assertThat(PhoneNumbers.link(typed)).isNull();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "607 6561234 ext. 12 / 3112223344",
                "607 6561234 Ext 12 3112223344",
                "PBX 607 6561234 x12 y cel: 3112223344"
            })
    void aSecondNumberAfterAnExtensionGetsTheSpellingThatFormsAccept(String typed) {
        assertThat(TypedText.PHONE.read(typed)).isEqualTo("607 6561234 ext. 12 - 3112223344");
    }

    @Test
    void theSearchKeyIsTheFirstNumberWithoutItsExtension() {
        assertThat(PhoneNumbers.digits("+57 604 4441234-102")).hasValue("6044441234");
        assertThat(PhoneNumbers.line("604 4441234-102")).isNotEqualTo(PhoneNumbers.line("604 4441234-103"));
        assertThat(PhoneNumbers.all("(604) 4441234-102 - 310 9876543"))
                .extracting(PhoneNumbers.PhoneNumber::written)
                .containsExactly("(604) 4441234-102", "310 9876543");
    }
}
