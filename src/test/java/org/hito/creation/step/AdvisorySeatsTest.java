package org.hito.creation.step;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.form.FieldError;
import org.hito.initiative.lookup.FirmsOfCluster;
import org.hito.initiative.lookup.KnownFirms;
import org.junit.jupiter.api.Test;

/**
 * Checks that the proposed members of an advisory council must be different people from different firms of the cluster.
 */
class AdvisorySeatsTest {

    @Test
    void differentFirmsAndPeopleAreFine() {
        assertThat(errors(List.of("Hilos", "Telas"), List.of("Ana", "Luis"))).isEmpty();
    }

    @Test
    void aDuplicateFirmOrPersonIsReportedOnItsRow() {
        assertThat(errors(List.of("Café S.A.", "CAFE SA", "Telas"), List.of("Ana", "Luis", "ana")))
                .extracting(FieldError::field)
                .containsExactly("advisorySeats[1].firm", "advisorySeats[2].holder");
    }

    @Test
    void anInstitutionThatIsNotAClusterFirmIsReportedOnItsRow() {
        List<FieldError> errors = AdvisorySeats.errors(
                known("Hilos", "Telas"),
                "Empresa por invitar"::equals,
                List.of("Hilos", "Banco", "Telas", "Empresa por invitar"),
                List.of("Ana", "Luis", "Eva", "Sol"));

        assertThat(errors).extracting(FieldError::field).containsExactly("advisorySeats[1].firm");
        assertThat(errors.get(0).args()).containsEntry("kind", "firm-of-cluster");
    }

    @Test
    void aFirmByItsFormerNameIsTheSameFirm() {
        UUID firm = UUID.randomUUID();
        KnownFirms known = new KnownFirms(
                Map.of("hilos", firm, FirmsOfCluster.normalise("Hilanderías de Antaño"), firm), Map.of(firm, firm));

        assertThat(AdvisorySeats.errors(
                        known, name -> false, List.of("Hilos", "Hilanderías de Antaño"), List.of("Ana", "Luis")))
                .extracting(FieldError::field)
                .containsExactly("advisorySeats[1].firm");
    }

    private static List<FieldError> errors(List<String> firms, List<String> holders) {
        return AdvisorySeats.errors(KnownFirms.NONE, firm -> true, firms, holders);
    }

    private static KnownFirms known(String... names) {
        return new KnownFirms(
                Stream.of(names).collect(Collectors.toMap(FirmsOfCluster::normalise, name -> UUID.randomUUID())),
                Map.of());
    }
}
