package org.hito.organisation.enrolment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.hito.platform.BadInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegionTest {

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Manizales\nVillamaría\nChinchiná",
                "  MANIZALES \r\n\r\nvillamaria\r\nChinchina\r\nManizales",
                "Manizales, Villamaría y Chinchiná.",
                "Manizales; Villamaría; Chinchiná;",
                "17001\tManizales\n17873\tVillamaría\n17174\tChinchiná",
                "1. Manizales\n2) Villamaría\n•\u00a0Chinchiná"
            })
    void pastedNamesGiveTheSameRegion(String pasted) {
        Region region = Region.validated(pasted);

        assertThat(region.text().lines()).hasSize(3);
        assertThat(List.of("manizales", "VILLAMARÍA", "Chinchina", "Pereira", ""))
                .filteredOn(region::contains)
                .containsExactly("manizales", "VILLAMARÍA", "Chinchina");
        assertThat(Region.parse(region.text()).text()).isEqualTo(region.text());
    }

    @Test
    void bogotaMatchesWithAndWithoutItsDistrict() {
        Region region = Region.validated("Bogotá, D.C., Soacha");

        assertThat(region.text()).isEqualTo("Bogotá, D.C.\nSoacha");
        assertThat(List.of("Bogota", "BOGOTÁ DC", "Bogotá D. C.")).isNotEmpty().allMatch(region::contains);
    }

    @Test
    void anEmptyRegionContainsEveryMunicipality() {
        assertThat(Region.validated(" \n").contains("Leticia")).isTrue();
    }

    @Test
    void codesAloneAndOverlongNamesAreRejected() {
        assertThatThrownBy(() -> Region.validated("17001\n17873")).isInstanceOf(BadInput.class);
        assertThatThrownBy(() -> Region.validated("x".repeat(81))).isInstanceOf(BadInput.class);
    }
}
