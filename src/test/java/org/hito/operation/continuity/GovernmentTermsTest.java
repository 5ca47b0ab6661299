package org.hito.operation.continuity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.LocalDate;
import java.util.List;
import org.hito.operation.continuity.GovernmentTerms.Term;
import org.hito.platform.problem.BadInput;
import org.hito.testing.Mutator;
import org.junit.jupiter.api.Test;

class GovernmentTermsTest {

    private static final GovernmentTerms TERMS =
            new GovernmentTerms("*|Nación|2026-08-06|4; Antioquia|Gobernación|2027-12-31|4");

    @Test
    void territoryHasItsOwnAndTheNationalGovernments() {
        assertThat(TERMS.in("Medellín y ANTIOQUIA"))
                .extracting(Term::government)
                .containsExactly("Nación", "Gobernación");
        assertThat(TERMS.in("Caldas")).extracting(Term::government).containsExactly("Nación");
        assertThat(new GovernmentTerms("").in("Caldas")).isEmpty();
    }

    @Test
    void aTermThatIsOverIsFollowedByTheNext() {
        Term term = TERMS.in("Caldas").get(0);

        assertThat(term.next(LocalDate.of(2026, 8, 6))).isEqualTo("2026-08-06");
        assertThat(term.next(LocalDate.of(2026, 8, 7))).isEqualTo("2030-08-06");
    }

    @Test
    void malformedLineIsRejectedAndQuotedInTheError() {
        for (String wrong : List.of(
                "Antioquia|Gobernación", "*|Nación|2026-08-06|0", "Alcaldía | 31/02/2027 | 4", " | 31/12/2027 | 4")) {
            assertThatThrownBy(() -> GovernmentTerms.typed(wrong))
                    .isInstanceOfSatisfying(
                            BadInput.class, it -> assertThat(it.args()).containsExactly(wrong.strip()));
        }
    }

    @Test
    void theServerSettingAcceptsWhatReleasedVersionsDid() {
        String stored = new GovernmentTerms("*|Corona|2030-01-01|25;*||2027-12-31|4").text();

        assertThat(new GovernmentTerms(stored).in("Caldas"))
                .extracting(Term::years)
                .containsExactly(25, 4);
    }

    @Test
    void aLineWithoutATerritoryAppliesEverywhereAndIsStoredInOneForm() {
        GovernmentTerms terms = new GovernmentTerms("Alcaldía|1/2/2027|3\r\n\nCaldas | Gobernación | 2027-12-31 | 4");

        assertThat(terms.in("Cuenca")).extracting(Term::government).containsExactly("Alcaldía");
        assertThat(terms.text()).isEqualTo("Alcaldía | 1/2/2027 | 3\nCaldas | Gobernación | 31/12/2027 | 4");
    }

    @Test
    void aDamagedTextGivesTermsOrAnError() {
        Mutator.check(
                it -> it.text("Presidencia | 2026-08-06 | 4; Bello | Alcaldía | 31/12/2027 | 4"),
                it -> assertThat(GovernmentTerms.typed(it).in("Bello")).doesNotContainNull());
    }
}
