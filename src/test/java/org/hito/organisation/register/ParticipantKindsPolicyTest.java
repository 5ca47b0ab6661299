package org.hito.organisation.register;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Tests the check that an initiative includes firms, public bodies, academia and support institutions. */
class ParticipantKindsPolicyTest {

    @Test
    void oneOfEachOfTheFourKindsIsEnough() {
        var verdict = check(ActorKind.FIRM, ActorKind.PUBLIC_LOCAL, ActorKind.ACADEMIA, ActorKind.SUPPORT_MIXED);
        assertThat(verdict.met()).isTrue();
        assertThat(verdict.reasons()).isEmpty();
    }

    @Test
    void eachMissingKindIsNamedWithItsReason() {
        var verdict = check(ActorKind.FIRM, ActorKind.FIRM, ActorKind.MEDIA, ActorKind.FINANCE);
        assertThat(verdict.met()).isFalse();
        assertThat(verdict.missing()).containsExactly(KindGroup.PUBLIC, KindGroup.ACADEMIA, KindGroup.SUPPORT);
        assertThat(verdict.reasons())
                .containsExactly(
                        "actor.kinds.missing.PUBLIC", "actor.kinds.missing.ACADEMIA", "actor.kinds.missing.SUPPORT");
    }

    @Test
    void anOrganisationOfUnknownKindCountsForNone() {
        assertThat(ParticipantKindsPolicy.check(List.of(actor(null))).missing()).isEqualTo(KindGroup.REQUIRED);
    }

    @Test
    void spellingsOfANameAreOneOrganisation() {
        assertThat(ClusterParticipant.normalised("  Cámara de Comercio, de Medellín "))
                .isEqualTo(ClusterParticipant.normalised("camara de comercio de MEDELLIN"));
        assertThat(ClusterParticipant.normalised("Café 21")).isNotEqualTo(ClusterParticipant.normalised("Café 12"));
    }

    private static ParticipantKindsPolicy.Verdict check(ActorKind... kinds) {
        return ParticipantKindsPolicy.check(
                Arrays.stream(kinds).map(ParticipantKindsPolicyTest::actor).toList());
    }

    private static ClusterParticipant actor(ActorKind kind) {
        return ClusterParticipant.first(UUID.randomUUID(), OrganisationFacts.named("Organización", kind));
    }
}
