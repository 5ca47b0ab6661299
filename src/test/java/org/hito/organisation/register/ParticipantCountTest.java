package org.hito.organisation.register;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ParticipantCountTest {

    @Test
    void fourGroupsAreRequired() {
        assertThat(count(ActorKind.FIRM, ActorKind.PUBLIC_LOCAL, ActorKind.ACADEMIA, ActorKind.SUPPORT_MIXED)
                        .missing())
                .isEmpty();
        assertThat(count(ActorKind.FIRM, ActorKind.FIRM, ActorKind.MEDIA, ActorKind.FINANCE)
                        .missing())
                .containsExactly(KindGroup.PUBLIC, KindGroup.ACADEMIA, KindGroup.SUPPORT);
    }

    @Test
    void onlyThoseWhoTakePartAreCounted() {
        ParticipantCount count = ParticipantCount.of(Stream.of(Standing.values())
                .map(it -> registered(ActorKind.FIRM, it))
                .toList());

        assertThat(count.total()).as("participating, or under review").isEqualTo(2);
        assertThat(count.in(KindGroup.FIRMS)).isEqualTo(2);
    }

    @Test
    void spellingsOfANameAreOneOrganisation() {
        assertThat(ClusterParticipant.normalised("  Cámara de Comercio, de Medellín "))
                .isEqualTo(ClusterParticipant.normalised("camara de comercio de MEDELLIN"));
        assertThat(ClusterParticipant.normalised("Café 21")).isNotEqualTo(ClusterParticipant.normalised("Café 12"));
    }

    private static ParticipantCount count(ActorKind... kinds) {
        return ParticipantCount.of(
                Stream.of(kinds).map(it -> registered(it, Standing.PARTICIPANT)).toList());
    }

    /** Only the directory knows its kind. */
    private static RegisteredParticipant registered(ActorKind kind, Standing standing) {
        ClusterParticipant actor =
                ClusterParticipant.first(UUID.randomUUID(), OrganisationFacts.named("Organización", null));
        return new RegisteredParticipant(actor, UUID.randomUUID(), kind, List.of(), standing, List.of());
    }
}
