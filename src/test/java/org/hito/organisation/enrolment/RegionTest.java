package org.hito.organisation.enrolment;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.hito.platform.colombia.Municipalities;
import org.hito.platform.problem.BadInput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.core.io.ClassPathResource;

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
                "5\tManizales\n8\tVillamaría\n17\tChinchiná",
                "Manizales\t25\nVillamaría\t5001\nChinchiná\t13",
                "Manizales;17\n17873\t17\tVillamaría\n17174\t5",
                "Manizales, Caldas\nVillamaría\tCaldas\nChinchiná, Caldas, Colombia",
                "Manizales, Caldas; Villamaría, Caldas; Chinchiná",
                "17001\n17.873\n17174 - CHINCHINA",
                "1. Manizales\n2) Villamaría\n•\u00a0Chinchiná"
            })
    void pastedNamesGiveTheSameRegion(String pasted) {
        Region region = validated(pasted);

        assertThat(region.text().lines()).hasSize(3);
        assertThat(List.of("manizales", "VILLAMARÍA", "Chinchina", "Pereira", ""))
                .filteredOn(region::contains)
                .containsExactly("manizales", "VILLAMARÍA", "Chinchina");
        assertThat(Region.parse(region.text()).text()).isEqualTo(region.text());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Barbosa;68",
                "Medellín\t05001\tBarbosa\t68077",
                "Medellín\t05\tBarbosa\t68",
                "05001\tMedellín\t68077\tBarbosa",
                "Barbosa\t68077",
                "68\t68077\tBarbosa",
                "Barbosa;68077",
                "Santander\tBarbosa"
            })
    void aCodeOrADepartmentBesideItsTownTellsNamesakesApart(String row) {
        assertThat(List.of("Barbosa (Santander)", "Barbosa (Antioquia)", "Girón"))
                .filteredOn(validated("Medellín;05\n" + row)::contains)
                .containsExactly("Barbosa (Santander)");
    }

    @ParameterizedTest
    @ValueSource(strings = {"67\tMedellín\n68\tBarbosa", "Medellín;41\nBarbosa;68"})
    void aRowNumberOrCountDoesNotChooseAmongNamesakes(String list) {
        assertThat(List.of("Barbosa (Santander)", "Barbosa (Antioquia)"))
                .filteredOn(validated(list)::contains)
                .containsExactly("Barbosa (Antioquia)");
    }

    @Test
    void aDepartmentAfterItsTownIsNoSecondTown() {
        assertThat(List.of("Sincelejo", "Sucre (Sucre)"))
                .filteredOn(validated("Sincelejo, Sucre")::contains)
                .containsExactly("Sincelejo");
        assertThat(validated("Sincelejo, Sucre, Corozal").contains("Sucre (Sucre)"))
                .isTrue();
        assertThatThrownBy(() -> validated("Bogotá, 25")).isInstanceOf(BadInput.class);
    }

    @Test
    void bogotaMatchesWithAndWithoutItsDistrict() {
        Region region = validated("Bogotá, D.C., Soacha");

        assertThat(region.text()).isEqualTo("Bogotá, D.C.\nSoacha");
        assertThat(List.of("Bogota", "BOGOTÁ DC", "Bogotá D. C.")).allMatch(region::contains);
    }

    @Test
    void anEmptyRegionContainsEveryMunicipality() {
        assertThat(validated(" \n").contains("Leticia")).isTrue();
    }

    @Test
    void codesBecomeNamesAndDepartments() {
        Region region = validated("68547\n68077 Barbosa\n5\nDepto. del Huila\n11");

        assertThat(region.text().lines())
                .containsExactly(
                        "Piedecuesta",
                        "Barbosa (Santander)",
                        "Departamento de Antioquia",
                        "Depto. del Huila",
                        "Bogotá");
        assertThat(List.of("Piedecuesta", "Turbo", "Pitalito", "Bogotá", "Girón", "Soacha", "Caldas (Boyacá)"))
                .filteredOn(region::contains)
                .containsExactly("Piedecuesta", "Turbo", "Pitalito", "Bogotá");
    }

    @Test
    void everyCodeHasANameThatMeansOnlyItsPlace() {
        List<String> codes = Municipalities.inDepartment("").stream().sorted().toList();

        assertThat(codes).isNotEmpty().allSatisfy(code -> {
            String line = validated(code).text();
            assertThat(line).isNotEqualTo(code);
            assertThat(Municipalities.codes(line)).containsExactly(code);
            assertThat(validated(Municipalities.department(code)).contains(line))
                    .isTrue();
        });
    }

    @Test
    void eachUnknownLineIsNamedUnlessItIsStoredAlready() {
        String typed = "Girón\nSantander\nLandazury\n99999\nCaldas\nBolívar\nCerritos";

        assertThatThrownBy(() -> Region.validated(typed, RISARALDA))
                .isInstanceOfSatisfying(
                        BadInput.class,
                        it -> assertThat(it.args()).containsExactly("Santander; Landazury; 99999; Caldas"));
    }

    @Test
    void noStoredNameBecomesADepartment() {
        Region stored = Region.parse("Santander\nCaldas");

        assertThat(List.of("Girón", "Manizales", "Caldas (Antioquia)"))
                .filteredOn(stored::contains)
                .containsExactly("Caldas (Antioquia)");
        assertThat(stored.unknownLines()).containsExactly("Santander", "Caldas");
    }

    @Test
    void theDemonstrationsRegionIsKnown() throws IOException {
        String lines = new ClassPathResource("demo/region.txt").getContentAsString(StandardCharsets.UTF_8);

        assertThat(validated(lines).text().lines()).hasSize(125);
    }

    @ParameterizedTest
    @CsvSource({
        "27493, Nuevo Belén de Bajirá",
        "19548, Piendamó - Tunía",
        "19760, Sotará - Paispamba",
        "20443, Manaure Balcón del Cesar",
        "15332, Güicán de la Sierra",
        "23586, Purísima de la Concepción",
        "52224, Cuaspud Carlosama",
        "88564, Providencia (San Andrés)",
        "70823, San José de Toluviejo"
    })
    void officialNamesAreKnown(String code, String name) {
        assertThat(Municipalities.codes(name)).containsExactly(code);
    }

    @Test
    void overlongNamesAreRejected() {
        assertThatThrownBy(() -> validated("x".repeat(81))).isInstanceOf(BadInput.class);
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
                "Pereira, vereda La Florida",
                "Corregimiento La Florida (Pereira)",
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
    void aCodeStandsForItsName() {
        assertThat(Stream.of("5001", "05001", "99999", "Km 5", "73001 - IBAGUE", "05079 - BARBOSA")
                        .map(Municipalities::name))
                .containsExactly("Medellín", "Medellín", "99999", "Km 5", "IBAGUE", "Barbosa (Antioquia)");
        assertThat(Region.parse("Pasto").contains("San Juan de Pasto (Nariño)")).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "Santa Rosa",
                "Sta Rosa",
                "Perira",
                "Quito",
                "Risaralda",
                "Vereda La Unión",
                "99999",
                "Bodega 5001",
                "05001 - Cali"
            })
    void aTextThatIsNoKnownMunicipalityElsewhereIsUnclear(String place) {
        assertThat(RISARALDA.isUnclear(place)).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"Pereira", "Santa Rosa (Cauca)", "Santa Rosa de Osos", "Palmira", "Cali, barrio Granada"})
    void aKnownMunicipalityIsClear(String place) {
        assertThat(RISARALDA.isUnclear(place)).isFalse();
    }

    private static Region validated(String text) {
        return Region.validated(text, Region.parse(""));
    }
}
