package org.hito.firms.market;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.hito.initiative.RecordAccess;
import org.hito.register.RecordStore;
import org.hito.register.Register;
import org.springframework.stereotype.Component;

/** Reads the progress of firms in foreign markets, for the initiative's team and auditors. */
@Component
public class Markets {

    private static final String NEWEST = " ORDER BY it.reached_on DESC, it.at DESC, it.id DESC";

    private final RecordStore<MarketStep> store;
    private final RecordAccess access;

    Markets(Register<MarketStep> register, RecordAccess access) {
        this.store = register.store();
        this.access = access;
    }

    /** Every step of an initiative, the newest first. */
    public List<MarketStep> steps(UUID initiative) {
        access.requireRead(MarketStepRecords.TYPE, initiative);
        return store.where("it.initiative = ?" + NEWEST, initiative);
    }

    /** Returns the latest step of each firm in each market. */
    public static List<MarketStep> latestSteps(Collection<MarketStep> newestFirst) {
        Map<List<Object>, MarketStep> last = new LinkedHashMap<>();
        newestFirst.forEach(it -> last.putIfAbsent(List.of(it.firm().id(), it.market()), it));
        return List.copyOf(last.values());
    }

    /** Returns a firm's steps in the initiatives whose work the current user may see. */
    public List<MarketStep> ofFirm(UUID organisation) {
        return allOfFirm(organisation).stream()
                .collect(Collectors.groupingBy(MarketStep::initiative, LinkedHashMap::new, Collectors.toList()))
                .entrySet()
                .stream()
                .filter(it -> access.mayRead(MarketStepRecords.TYPE, it.getKey()))
                .flatMap(it -> it.getValue().stream())
                .toList();
    }

    /** Returns all steps of a firm, for the firm's own view. */
    List<MarketStep> allOfFirm(UUID organisation) {
        return store.where("it.organisation = ?" + NEWEST, organisation);
    }
}
