package org.hito.history;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.hito.audit.record.Aspect;
import org.hito.audit.record.RecordTypes;
import org.hito.platform.Ids;
import org.hito.platform.web.AsOfPaths;
import org.hito.platform.web.Moments;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.web.util.UriComponentsBuilder;

/** An address as people would say it: the thing by its name, or all of its kind, and which part of it. */
@Component
class PathWords {

    private static final int SHOWN = 8;

    /** What was asked for as a condition is as long as a paragraph. */
    private static final int LONGEST = 80;

    private final MessageSource messages;
    private final Moments moments;
    private final RecordTypes types;
    private final AsOfPaths asOf;

    PathWords(MessageSource messages, Moments moments, RecordTypes types, AsOfPaths asOf) {
        this.messages = messages;
        this.moments = moments;
        this.types = types;
        this.asOf = asOf;
    }

    /**
     * @param path as it is on record, with what followed a question mark
     * @param names of things whose ids stand in it
     */
    String said(String path, Map<UUID, String> names) {
        List<String> steps = Arrays.stream(path.replaceFirst("[?#].*", "").split("/", -1))
                .filter(it -> !it.isEmpty() && !it.equals("api"))
                .toList();
        if (steps.isEmpty()) {
            return say("place.named", say("platform.start"));
        }
        String kind = text("place." + steps.get(0).replaceFirst("\\..*", ""));
        if (kind == null) {
            return TrailNames.inPath(path, names);
        }
        String thing = steps.stream()
                .flatMap(it -> Ids.find(it).stream())
                .reduce((first, last) -> names.containsKey(last) ? last : first)
                .or(() -> askedFor(path, names))
                .map(it -> thing(kind, it, names.get(it), hasTitle(steps.get(0)) && isAt(steps, it)))
                .orElseGet(() -> say("place.named", kind));
        String whole = part(steps).map(it -> say("place.part", thing, it)).orElse(thing);
        return day(path).map(it -> say("place.at", whole, it)).orElse(whole);
    }

    /** Whether the records at this first segment of a path have a declared title. */
    boolean hasTitle(String collection) {
        return types.inCollection(collection)
                .flatMap(it -> it.first(Aspect.Title.class))
                .isPresent();
    }

    /** A list or an export that was asked for about one thing. */
    private static Optional<UUID> askedFor(String path, Map<UUID, String> names) {
        return TrailNames.ids(path).filter(names::containsKey).findFirst();
    }

    /** The address is that of this thing, and not of a list that was asked for about it. */
    private static boolean isAt(List<String> steps, UUID id) {
        return steps.size() > 1 && steps.get(1).startsWith(id.toString());
    }

    /**
     * Of one without a name the beginning of its id tells it from others.
     *
     * @param ofKind whether its name says whose it is and not what
     */
    private String thing(String kind, UUID id, @Nullable String name, boolean ofKind) {
        if (name == null) {
            return say("place.named", kind) + " " + id.toString().substring(0, SHOWN) + "…";
        }
        return say("place.named", ofKind ? say("place.of", kind, brief(name)) : name);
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

    /** As of which it was read. */
    private Optional<String> day(String path) {
        return path.contains(AsOfPaths.AT + "=") && asOf.isAsOf(path.replaceFirst("[?#].*", ""))
                ? Optional.ofNullable(UriComponentsBuilder.fromUriString(path)
                                .build()
                                .getQueryParams()
                                .getFirst(AsOfPaths.AT))
                        .filter(it -> !it.isBlank())
                        .map(moments::said)
                : Optional.empty();
    }

    private String say(String key, Object... values) {
        return String.valueOf(messages.getMessage(key, values, key, LocaleContextHolder.getLocale()));
    }

    private @Nullable String text(String key) {
        return messages.getMessage(key, null, null, LocaleContextHolder.getLocale());
    }
}
