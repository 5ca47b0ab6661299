package org.hito.council.round;

import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.hito.council.item.Item;
import org.hito.council.item.MatterType;
import org.hito.platform.Permission;
import org.hito.platform.problem.NotAllowed;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** Finds the handler of a matter by its type. */
@Component
public class MatterHandlers {

    /** Read on first use, because the handlers depend on the council's commands. */
    private final Supplier<Map<MatterType, MatterHandler>> byType;

    MatterHandlers(ObjectProvider<MatterHandler> handlers) {
        byType = SingletonSupplier.of(() -> handlers.stream().collect(Collectors.toMap(MatterHandler::type, it -> it)));
    }

    public MatterHandler of(Item item) {
        return byType.get().getOrDefault(item.type(), item::type);
    }

    /** Those who started or corrected a request. Empty for any other matter. */
    public Set<UUID> requestAuthors(Item item) {
        return item.aboutRequest() ? of(item).authors(item) : Set.of();
    }

    /** Whoever wrote a request has no hand in how the council votes on it. */
    public Permission conductOfVote(Item item, UUID person) {
        return Permission.granted()
                .unless(requestAuthors(item).contains(person), () -> new NotAllowed("problem.own-request-votes"));
    }
}
