package org.hito.organisation.enrolment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.stream.Stream;
import org.hito.platform.BadInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RegionTest {

    private static final Region RISARALDA =
            Region.parse("Pereira, Santa Rosa de Cabal, Dosquebradas, La Virginia, Balboa, Cerritos");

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
        assertThat(List.of("Bogota", "BOGOTÁ DC", "Bogotá D. C.")).allMatch(region::contains);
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

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Pereira (Risaralda)",
                "PEREIRA - RDA.",
                "Pereira, Risaralda, Colombia",
                "Municipio de Pereira",
                "Risaralda - Pereira",
                "D/bradas",
                "66001",
                "66.001",
                "66001 - PEREIRA",
                "Sta. Rosa de Cabal",
                "Santa Rosa Cabal",
                "Dos Quebradas",
                "Virginia",
                "Balboa (Risaralda)",
                "66075",
                "Cerritos (Pereira)"
            })
    void otherSpellingsAreInTheRegion(String municipality) {
        assertThat(RISARALDA.contains(municipality)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Balboa (Cauca)",
                "19075",
                "5001",
                "99999",
                "Santa Rosa de Osos",
                "Santa Rosa",
                "Pereira (Portugal)",
                "Risaralda",
                "Puerto Pereira"
            })
    void namesakesAndOtherPlacesAreNot(String municipality) {
        assertThat(RISARALDA.contains(municipality)).isFalse();
    }

    @Test
    void aCodeStandsForItsNameAndAnUnknownOneForNone() {
        assertThat(Stream.of("5001", "05001", "99999", "Km 5").map(Municipalities::name))
                .containsExactly("Medellín", "Medellín", "", "Km 5");
        assertThat(Region.parse("Pasto").contains("San Juan de Pasto (Nariño)")).isTrue();
    }

    @Test
    void aNameThatIsLikeOneOfTheRegionIsAskedAbout() {
        assertThat(List.of(
                        "Santa Rosa",
                        "Sta Rosa",
                        "Perira",
                        "Pereira",
                        "Santa Rosa (Cauca)",
                        "Santa Rosa de Osos",
                        "Palmira",
                        "Quito"))
                .filteredOn(RISARALDA::resembles)
                .containsExactly("Santa Rosa", "Sta Rosa", "Perira");
    }
}
