package org.hito.history;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.AuditStream;
import org.hito.audit.record.Aspect;
import org.hito.audit.record.RecordTypes;
import org.hito.platform.Ids;
import org.hito.platform.i18n.DateFormatter;
import org.hito.platform.layout.AsOfPaths;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.web.util.UriComponentsBuilder;

/**
 * Describes a URL from the audit log in plain language, for auditors: which record or list was requested, which part of
 * it, and for which date.
 */
@Component
class UrlDescriber {

    private static final int SHOWN = 8;

    /** Names are cut to this length, because a condition's text can be a whole paragraph. */
    private static final int LONGEST = 80;

    private final MessageSource messages;
    private final DateFormatter dateFormatter;
    private final RecordTypes types;
    private final AsOfPaths asOf;

    UrlDescriber(MessageSource messages, DateFormatter dateFormatter, RecordTypes types, AsOfPaths asOf) {
        this.messages = messages;
        this.dateFormatter = dateFormatter;
        this.types = types;
        this.asOf = asOf;
    }

    /**
     * @param path as it was logged, with its query string
     * @param names of the records whose ids it contains
     */
    String describe(String path, Map<UUID, String> names) {
        List<String> steps = Arrays.stream(
                        pageOfStream(path).replaceFirst("[?#].*", "").split("/", -1))
                .filter(it -> !it.isEmpty() && !it.equals("api"))
                .toList();
        if (steps.isEmpty()) {
            return message("place.named", message("platform.start"));
        }
        String kind = text("place." + steps.get(0).replaceFirst("\\..*", ""));
        if (kind == null) {
            return AuditNames.inPath(path, names);
        }
        String thing = steps.stream()
                .flatMap(it -> Ids.find(it).stream())
                .reduce((first, last) -> names.containsKey(last) ? last : first)
                .or(() -> filteredRecord(path, names))
                .map(it -> thing(kind, it, names.get(it), hasTitle(steps.get(0)) && isAt(steps, it)))
                .orElseGet(() -> message("place.named", kind));
        String whole = part(steps).map(it -> message("place.part", thing, it)).orElse(thing);
        return day(path).map(it -> message("place.at", whole, it)).orElse(whole);
    }

    /** The alarm of a deleted record that has no page holds the name of its audit stream instead of a URL. */
    private static String pageOfStream(String path) {
        if (path.startsWith(AuditStream.INITIATIVE_PREFIX)) {
            return "/initiatives/" + path.substring(AuditStream.INITIATIVE_PREFIX.length());
        }
        if (path.startsWith(AuditStream.BODY_PREFIX)) {
            return "/bodies/" + path.substring(AuditStream.BODY_PREFIX.length());
        }
        return path.equals(AuditStream.SYSTEM.name()) ? "/audit/system" : path;
    }

    /** Whether the records at this first segment of a path have a declared title. */
    boolean hasTitle(String collection) {
        return types.inCollection(collection)
                .flatMap(it -> it.first(Aspect.Title.class))
                .isPresent();
    }

    /** Returns the record by which a list or export was filtered. */
    private static Optional<UUID> filteredRecord(String path, Map<UUID, String> names) {
        return AuditNames.ids(path).filter(names::containsKey).findFirst();
    }

    /** Whether the URL is that of the record itself, not of a list filtered by it. */
    private static boolean isAt(List<String> steps, UUID id) {
        return steps.size() > 1 && steps.get(1).startsWith(id.toString());
    }

    /**
     * A record without a name is identified by the start of its id.
     *
     * @param ofKind whether the name is that of its owner rather than its own
     */
    private String thing(String kind, UUID id, @Nullable String name, boolean ofKind) {
        if (name == null) {
            return message("place.named", kind) + " " + id.toString().substring(0, SHOWN) + "…";
        }
        return message("place.named", ofKind ? message("place.of", kind, brief(name)) : name);
    }

    private static String brief(String name) {
        return name.length() > LONGEST ? name.substring(0, LONGEST).strip() + "…" : name;
    }

    private Optional<String> part(List<String> steps) {
        return steps.stream()
                .skip(1)
                .map(it -> Optional.ofNullable(text("place.part." + it)))
                .flatMap(Optional::stream)
                .reduce((first, last) -> last);
    }

    /** Returns the as-of date of the request. */
    private Optional<String> day(String path) {
        return path.contains(AsOfPaths.AT + "=") && asOf.isAsOf(path.replaceFirst("[?#].*", ""))
                ? Optional.ofNullable(UriComponentsBuilder.fromUriString(path)
                                .build()
                                .getQueryParams()
                                .getFirst(AsOfPaths.AT))
                        .filter(it -> !it.isBlank())
                        .map(dateFormatter::formatIfDate)
                : Optional.empty();
    }

    private String message(String key, Object... values) {
        return String.valueOf(messages.getMessage(key, values, key, LocaleContextHolder.getLocale()));
    }

    private @Nullable String text(String key) {
        return messages.getMessage(key, null, null, LocaleContextHolder.getLocale());
    }
}
