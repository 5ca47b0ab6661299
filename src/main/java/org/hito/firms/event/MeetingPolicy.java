package org.hito.firms.event;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.hito.firms.need.NeedArea;
import org.hito.organisation.register.ChainLink;
import org.jspecify.annotations.Nullable;

/**
 * Proposes which firms should meet (Hito's own rule): first pairs in which one has what the other needs, then pairs linked
 * in the cluster map, then neighbours in the value chain. Every firm gets a first meeting before any gets a second. Firms
 * with too little data are paired to get to know each other.
 */
final class MeetingPolicy {

    /** The maximum number of meetings proposed per firm. */
    private static final int EACH = 3;

    /** The maximum in total, so that the form stays readable. */
    private static final int MOST = 60;

    /** The chain links that can meet the needs of each area. */
    private static final Map<NeedArea, Set<ChainLink>> ANSWERS = new EnumMap<>(Map.of(
            NeedArea.MARKETS, Set.of(ChainLink.DISTRIBUTION),
            NeedArea.SALES, Set.of(ChainLink.DISTRIBUTION, ChainLink.SPECIALISED_SERVICES),
            NeedArea.PRODUCTION, Set.of(ChainLink.RAW_MATERIAL, ChainLink.MACHINERY),
            NeedArea.INNOVATION, Set.of(ChainLink.MACHINERY, ChainLink.SPECIALISED_SERVICES),
            NeedArea.INFRASTRUCTURE, Set.of(ChainLink.INFRASTRUCTURE),
            NeedArea.TALENT, Set.of(ChainLink.SPECIALISED_SERVICES),
            NeedArea.REGULATION, Set.of(ChainLink.SPECIALISED_SERVICES)));

    /** The chain links that each link sells to. */
    private static final Map<ChainLink, Set<ChainLink>> BUYERS = new EnumMap<>(Map.of(
            ChainLink.RAW_MATERIAL, Set.of(ChainLink.FINAL_GOODS, ChainLink.COMPLEMENTARY_PRODUCT),
            ChainLink.MACHINERY, Set.of(ChainLink.FINAL_GOODS, ChainLink.RAW_MATERIAL),
            ChainLink.SPECIALISED_SERVICES, Set.of(ChainLink.FINAL_GOODS),
            ChainLink.INFRASTRUCTURE, Set.of(ChainLink.FINAL_GOODS, ChainLink.DISTRIBUTION),
            ChainLink.COMPLEMENTARY_PRODUCT, Set.of(ChainLink.FINAL_GOODS, ChainLink.DISTRIBUTION),
            ChainLink.RELATED_SECTOR, Set.of(ChainLink.FINAL_GOODS),
            ChainLink.FINAL_GOODS, Set.of(ChainLink.DISTRIBUTION)));

    private MeetingPolicy() {}

    /** In order of priority. */
    enum Reason {
        NEED,
        MAP,
        CHAIN,
        UNKNOWN
    }

    record OpenNeed(String what, @Nullable NeedArea area) {}

    /** @param needs its unanswered needs */
    record Firm(UUID id, @Nullable ChainLink link, List<OpenNeed> needs) {}

    /**
     * @param one the firm that sells or helps
     * @param other the firm that buys or has the need
     * @param what the need, or null
     */
    record Proposal(
            Firm one, Firm other, Reason reason, @Nullable String what) {}

    /** @param joined the pairs linked in the cluster map, from seller id to buyer ids */
    static List<Proposal> propose(List<Firm> firms, Map<UUID, Set<UUID>> joined) {
        List<Proposal> possible = new ArrayList<>();
        for (int i = 0; i < firms.size(); i++) {
            for (int j = i + 1; j < firms.size(); j++) {
                Proposal best = best(firms.get(i), firms.get(j), joined);
                if (best != null) {
                    possible.add(best);
                }
            }
        }
        possible.sort(Comparator.comparing(Proposal::reason));
        List<Proposal> chosen = spread(possible);
        List<Firm> alone = firms.stream()
                .filter(it -> chosen.stream()
                        .noneMatch(meeting ->
                                meeting.one().equals(it) || meeting.other().equals(it)))
                .toList();
        for (int i = 1; i < alone.size() && chosen.size() < MOST; i += 2) {
            chosen.add(new Proposal(alone.get(i - 1), alone.get(i), Reason.UNKNOWN, null));
        }
        return chosen;
    }

    private static List<Proposal> spread(List<Proposal> possible) {
        Map<UUID, Integer> meetings = new HashMap<>();
        List<Proposal> chosen = new ArrayList<>();
        for (int round = 1; round <= EACH; round++) {
            for (Proposal it : possible) {
                int busiest = Math.max(
                        meetings.getOrDefault(it.one().id(), 0),
                        meetings.getOrDefault(it.other().id(), 0));
                if (busiest < round && chosen.size() < MOST && !chosen.contains(it)) {
                    chosen.add(it);
                    meetings.merge(it.one().id(), 1, Integer::sum);
                    meetings.merge(it.other().id(), 1, Integer::sum);
                }
            }
        }
        return chosen;
    }

    private static @Nullable Proposal best(Firm a, Firm b, Map<UUID, Set<UUID>> joined) {
        for (Proposal both : List.of(new Proposal(a, b, Reason.NEED, null), new Proposal(b, a, Reason.NEED, null))) {
            for (OpenNeed need : both.other().needs()) {
                if (need.area() != null
                        && both.one().link() != null
                        && ANSWERS.getOrDefault(need.area(), Set.of())
                                .contains(both.one().link())) {
                    return new Proposal(both.one(), both.other(), Reason.NEED, need.what());
                }
            }
        }
        if (joined.getOrDefault(a.id(), Set.of()).contains(b.id())) {
            return new Proposal(a, b, Reason.MAP, null);
        }
        if (joined.getOrDefault(b.id(), Set.of()).contains(a.id())) {
            return new Proposal(b, a, Reason.MAP, null);
        }
        return sells(a, b)
                ? new Proposal(a, b, Reason.CHAIN, null)
                : sells(b, a) ? new Proposal(b, a, Reason.CHAIN, null) : null;
    }

    private static boolean sells(Firm seller, Firm buyer) {
        return seller.link() != null
                && buyer.link() != null
                && BUYERS.getOrDefault(seller.link(), Set.of()).contains(buyer.link());
    }
}
