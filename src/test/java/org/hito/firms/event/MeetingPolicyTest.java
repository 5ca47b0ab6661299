package org.hito.firms.event;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import org.hito.firms.event.MeetingPolicy.Firm;
import org.hito.firms.event.MeetingPolicy.OpenNeed;
import org.hito.firms.event.MeetingPolicy.Proposal;
import org.hito.firms.event.MeetingPolicy.Reason;
import org.hito.firms.need.NeedArea;
import org.hito.organisation.register.ChainLink;
import org.junit.jupiter.api.Test;

class MeetingPolicyTest {

    private final Firm weaver = firm(ChainLink.FINAL_GOODS);
    private final Firm spinner = firm(ChainLink.RAW_MATERIAL);
    private final Firm shop = firm(ChainLink.DISTRIBUTION);

    @Test
    void pairsFirmsByNeedAndByAdjacentChainLinks() {
        Firm needy = new Firm(
                UUID.randomUUID(), ChainLink.FINAL_GOODS, List.of(new OpenNeed("Vender en Panamá", NeedArea.MARKETS)));

        List<Proposal> proposed = MeetingPolicy.propose(List.of(weaver, spinner, shop, needy), Map.of());

        assertThat(proposed.get(0)).isEqualTo(new Proposal(shop, needy, Reason.NEED, "Vender en Panamá"));
        assertThat(proposed)
                .contains(new Proposal(spinner, weaver, Reason.CHAIN, null))
                .contains(new Proposal(weaver, shop, Reason.CHAIN, null))
                .noneMatch(it -> it.one().equals(spinner) && it.other().equals(shop));
    }

    @Test
    void theClusterMapPairsFirmsThatTheValueChainDoesNot() {
        Firm unknown = firm(null);

        assertThat(MeetingPolicy.propose(List.of(unknown, shop), Map.of(shop.id(), Set.of(unknown.id()))))
                .containsExactly(new Proposal(shop, unknown, Reason.MAP, null));
    }

    @Test
    void meetingsAreSpreadEvenlyAndNoFirmIsDoubleBooked() {
        List<Firm> firms = IntStream.range(0, 20)
                .mapToObj(it -> firm(it % 2 == 0 ? ChainLink.FINAL_GOODS : ChainLink.DISTRIBUTION))
                .toList();

        List<Proposal> proposed = MeetingPolicy.propose(firms, Map.of());

        assertThat(proposed).isNotEmpty().doesNotHaveDuplicates();
        assertThat(firms)
                .isNotEmpty()
                .allSatisfy(firm -> assertThat(proposed)
                        .filteredOn(it -> it.one().equals(firm) || it.other().equals(firm))
                        .hasSizeBetween(2, 3));
        List<MeetingSlots.Pair> pairs = proposed.stream()
                .map(it -> new MeetingSlots.Pair(it.one().id(), it.other().id()))
                .toList();
        List<Integer> turns = MeetingSlots.of(pairs);
        assertThat(IntStream.range(0, pairs.size())
                        .boxed()
                        .flatMap(it -> List.of(
                                turns.get(it) + " " + pairs.get(it).one(),
                                turns.get(it) + " " + pairs.get(it).other())
                                .stream()))
                .as("nobody sits at two tables at once")
                .isNotEmpty()
                .doesNotHaveDuplicates();
    }

    private static Firm firm(ChainLink link) {
        return new Firm(UUID.randomUUID(), link, List.of());
    }
}
