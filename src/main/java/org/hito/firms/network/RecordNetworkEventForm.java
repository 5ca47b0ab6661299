package org.hito.firms.network;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The form data for a network's meeting or joint activity.
 *
 * @param firms the firms that took part
 * @param rulesChanged whether this meeting changed the rules
 * @param rules the rules from that day on
 */
record RecordNetworkEventForm(
        NetworkEventKind kind,
        LocalDate day,
        List<UUID> firms,
        String words,
        @Nullable BigDecimal amount,
        @Nullable Boolean rulesChanged,
        @Nullable String rules,
        @Nullable List<String> evidence) {}
