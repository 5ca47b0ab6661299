package org.hito.publication.open.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.publication.open.PublicCommunity;
import org.hito.publication.open.PublicCommunity.Ended;
import org.hito.publication.open.PublicCommunity.PublicInitiative;
import org.junit.jupiter.api.Test;

class PublicInitiativeSliceTest {

    private final List<PublicInitiative> going = IntStream.range(0, 3)
            .mapToObj(it -> new PublicInitiative(new UUID(0, it), null, null, null, null))
            .toList();
    private final List<Ended> ended = IntStream.range(0, 2)
            .mapToObj(it -> new Ended(new UUID(1, it), null, null, null, null, null))
            .toList();
    private final PublicCommunity community = new PublicCommunity(null, null, null, null, going, ended);

    @Test
    void paginationListsEachInitiativeOnceWithEndedOnesLast() {
        PublicInitiativeSlice first = PublicInitiativeSlice.of(community, null, 2);
        PublicInitiativeSlice second = PublicInitiativeSlice.of(community, first.next(), 2);

        assertThat(first)
                .isEqualTo(new PublicInitiativeSlice(
                        going.subList(0, 2), List.of(), going.get(2).id()));
        assertThat(second)
                .isEqualTo(new PublicInitiativeSlice(
                        going.subList(2, 3), ended.subList(0, 1), ended.get(1).id()));
        assertThat(PublicInitiativeSlice.of(community, second.next(), 2))
                .isEqualTo(new PublicInitiativeSlice(List.of(), ended.subList(1, 2), null));
    }

    @Test
    void unknownCursorRestartsTheList() {
        assertThat(PublicInitiativeSlice.of(community, UUID.randomUUID(), 5))
                .isEqualTo(new PublicInitiativeSlice(going, ended, null));
    }
}
