package org.hito.council.body;

import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hito.initiative.Initiative;
import org.hito.initiative.TeamRole;
import org.hito.workflow.task.pending.InAppNotifications;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Component;

/**
 * Notifies the members of both councils when one takes over from the other, for one initiative or for all new ones. It
 * also notifies a council's members when its voting rule changes.
 */
@Component
class CouncilChangeNotifications {

    private final InAppNotifications inAppNotifications;
    private final Bodies bodies;

    CouncilChangeNotifications(InAppNotifications inAppNotifications, Bodies bodies) {
        this.inAppNotifications = inAppNotifications;
        this.bodies = bodies;
    }

    /**
     * @param initiative the one that moves, whose director is notified too; null if the community's council changes
     * @param from null if there was no council
     */
    void send(@Nullable Initiative initiative, @Nullable UUID from, UUID to, @Nullable String grounds) {
        List<String> recipients = Stream.concat(Stream.ofNullable(from), Stream.of(to))
                .flatMap(body -> Stream.of("chair", "member").map(role -> InAppNotifications.key(role, body)))
                .collect(Collectors.toCollection(ArrayList::new));
        Map<String, Object> arguments = new HashMap<>();
        arguments.put("council", bodies.get(to).name());
        arguments.put("grounds", Objects.requireNonNullElse(grounds, ""));
        arguments.put("path", "/bodies/" + to);
        if (initiative != null) {
            recipients.add(InAppNotifications.key(TeamRole.DIRECTOR.modelName(), initiative.id()));
            arguments.put("name", initiative.name());
        }
        String event = initiative == null ? "council.community-council-changed" : "council.initiative-moved";
        // Not linked to the initiative, which the former council no longer sees.
        inAppNotifications.put(recipients, grounds == null ? event : event + ".grounds", arguments, null);
    }

    void ruleChanged(Body body, LocalDate from) {
        inAppNotifications.put(
                Stream.of("chair", "member", "substitute")
                        .map(role -> InAppNotifications.key(role, body.id()))
                        .toList(),
                "council.rule-changed",
                Map.of("council", body.name(), "from", from.toString(), "path", "/bodies/" + body.id()),
                null);
    }
}
