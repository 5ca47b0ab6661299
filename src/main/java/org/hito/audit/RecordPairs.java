package org.hito.audit;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.hito.audit.Comparison.Match;
import org.hito.audit.Comparison.Reading;
import org.hito.audit.Comparison.Row;
import org.hito.platform.Ids;
import org.jspecify.annotations.Nullable;
import org.springframework.util.function.SingletonSupplier;

/** Pairs the stored records of one kind with their audit entries, for comparison. */
final class RecordPairs {

    /**
     * A logged or stored value.
     *
     * @param read the form that is compared
     * @param seq the entry that contains it
     * @param at its path within the entry
     */
    private record Value(@Nullable Object as, @Nullable Object read, long seq, String at) {

        static final Value NONE = new Value(null, null, 0, "");

        static Value entered(@Nullable Object value, long seq, String at, Reading reading, String event) {
            return value instanceof Map<?, ?> change && change.containsKey("before") && change.containsKey("after")
                    ? new Value(change.get("after"), reading.of(event, change.get("after")), seq, at + "/after")
                    : new Value(value, reading.of(event, value), seq, at);
        }

        /** A value implied by the entry's event type. */
        static Value implied(String event, Object value, long seq) {
            return value.equals(Comparison.NOTHING)
                    ? new Value(null, null, seq, place(Comparison.STATUS))
                    : new Value(event, value, seq, place(Comparison.STATUS));
        }

        static Value kept(@Nullable Object value) {
            return new Value(value, value, 0, "");
        }

        @Nullable
        String plain() {
            return RecordPairs.plain(read);
        }

        /** Tries plain equality first, because serialising the answers of a whole form is slow. */
        boolean isSame(Value other) {
            return Objects.equals(read, other.read) || Objects.equals(plain(), other.plain());
        }

        @Nullable
        String json() {
            return as == null ? null : HashChain.canonicalValue(as);
        }
    }

    /** The logged or the stored side of a pair: its values by field, and their origin. */
    private record Side(
            Map<String, Value> values, long seq, @Nullable String path) {

        Value value(String field) {
            return values.getOrDefault(field, Value.NONE);
        }
    }

    private static final Side NOTHING = new Side(Map.of(), 0, null);

    /** A stored record and its logged values. */
    private record MatchedSides(Key key, Side told, Side kept) {}

    private record Key(String stream, List<@Nullable String> ids) {}

    private static final class Pair {
        private final List<Side> logged = new ArrayList<>();
        private final List<Side> kept = new ArrayList<>();
    }

    private final Comparison kind;
    private final Map<Key, Pair> pairs = new LinkedHashMap<>();

    /** The keys whose entries may name a record. It is built at the first amendment, because an annulled import has thousands. */
    private @Nullable Map<String, Set<Key>> naming;

    RecordPairs(Comparison kind) {
        this.kind = kind;
    }

    boolean coversEvent(String event) {
        return kind.events().contains(event);
    }

    /** Adds an audit entry. Entries must arrive in order. */
    void addEntry(String stream, long seq, String event, @Nullable String author, Map<String, @Nullable Object> data) {
        Optional<Amendment> amendment = kind.amended().read(event, data);
        if (amendment.isPresent()) {
            amend(stream, seq, amendment.get());
            return;
        }
        Key key = key(stream, data);
        List<Side> logged = pairs.computeIfAbsent(key, it -> new Pair()).logged;
        Map<String, Value> values = new LinkedHashMap<>();
        if ((kind.match() == Match.LAST || kind.match() == Match.COPY) && !logged.isEmpty()) {
            values.putAll(logged.remove(0).values);
        }
        for (String field : kind.fields()) {
            if (field.equals(Comparison.AUTHOR)) {
                values.put(field, Value.entered(author, seq, place(field), kind.reading(), event));
                continue;
            }
            Value value = entered(stream, field, seq, event, data);
            if (value != null && Comparison.UNTOLD.equals(value.read)) {
                values.remove(field);
            } else if (value != null) {
                values.put(field, value);
            }
        }
        add(key, logged, new Side(values, seq, null));
    }

    private void amend(String stream, long seq, Amendment amendment) {
        if (kind.ids().isEmpty()) {
            amendByValues(pair(stream, Map.of()).logged, seq, amendment);
            return;
        }
        for (Key key : naming(amendment.record())) {
            Pair pair = pairs.get(key);
            boolean own = key.ids.contains(amendment.record()) && key.stream.equals(stream);
            if (pair == null || !(own || (amendment.annuls() && isPartOf(pair, amendment)))) {
                continue;
            }
            pairs.remove(key);
            if (!amendment.annuls()) {
                Key next = corrected(key, amendment);
                List<Side> logged = pairs.computeIfAbsent(next, it -> new Pair()).logged;
                pair.logged.forEach(it -> add(next, logged, corrected(it, seq, amendment)));
            }
        }
    }

    private List<Key> naming(String record) {
        Map<String, Set<Key>> index = naming;
        if (index == null) {
            Map<String, Set<Key>> built = new HashMap<>();
            pairs.forEach((key, pair) -> pair.logged.forEach(side -> index(built, key, side)));
            index = built;
            naming = built;
        }
        return List.copyOf(index.getOrDefault(record, Set.of()));
    }

    private void add(Key key, List<Side> logged, Side side) {
        logged.add(side);
        if (naming != null) {
            index(naming, key, side);
        }
    }

    private void index(Map<String, Set<Key>> index, Key key, Side side) {
        Stream.concat(key.ids.stream(), kind.amended().types().stream().map(it -> side.value(it.name()).read))
                .filter(String.class::isInstance)
                .forEach(it -> index.computeIfAbsent(String.valueOf(it), record -> new LinkedHashSet<>())
                        .add(key));
    }

    /** A part that is identified by its own id names its record in a field that is called like the record's type. */
    private static boolean isPartOf(Pair pair, Amendment amendment) {
        return pair.logged.stream()
                .anyMatch(it ->
                        amendment.record().equals(it.value(amendment.type().name()).read));
    }

    /** Entries without an id are distinguished by their values. Older ones may lack some, so the fullest match wins. */
    private void amendByValues(List<Side> logged, long seq, Amendment amendment) {
        if (!kind.name().equals(amendment.type().name())) {
            return;
        }
        logged.stream()
                .filter(side -> kind.fields().stream().allMatch(it -> !amendment.has(it) || had(side, it, amendment)))
                .max(Comparator.comparingInt(it -> it.values.size()))
                .ifPresent(side -> {
                    logged.remove(side);
                    if (!amendment.annuls()) {
                        logged.add(corrected(side, seq, amendment));
                    }
                });
    }

    private Key corrected(Key key, Amendment amendment) {
        List<@Nullable String> ids = new ArrayList<>(key.ids);
        for (int i = 0; i < ids.size(); i++) {
            String field = kind.ids().get(i);
            if (amendment.changes(field) && Objects.equals(ids.get(i), plain(amendment.before(field)))) {
                ids.set(i, plain(amendment.after(field)));
            }
        }
        return new Key(key.stream, ids);
    }

    /** A correction counts only if it starts from the logged value. Otherwise it would make a forged value valid. */
    private Side corrected(Side side, long seq, Amendment amendment) {
        Map<String, Value> values = new LinkedHashMap<>(side.values);
        for (String field : kind.fields()) {
            if (amendment.changes(field) && had(side, field, amendment)) {
                Object after = amendment.after(field);
                Object read = amendment.reading().of(amendment.event(), after);
                boolean erased = Comparison.UNTOLD.equals(read);
                String at = "data/" + Amendable.key(field) + "/after";
                values.put(field, new Value(after, erased ? after : read, seq, at));
                if (erased && kind.later().contains(field)) {
                    values.remove(field);
                }
            }
        }
        return new Side(values, side.seq, null);
    }

    private boolean had(Side side, String field, Amendment amendment) {
        Object before = amendment.before(field);
        return !isComparable(field, side)
                || Comparison.UNTOLD.equals(before)
                || side.value(field).isSame(Value.kept(before));
    }

    /** Returns null if the entry does not have the field. */
    private @Nullable Value entered(
            String stream, String field, long seq, String event, Map<String, @Nullable Object> data) {
        if (field.equals(Comparison.STATUS)) {
            return Value.entered(event, seq, place(field), kind.reading(), event);
        }
        String called = kind.reading().called(stream, field, event, data);
        if (data.containsKey(called)) {
            String at = called.equals(field) ? place(field) : "data/" + called;
            return Value.entered(data.get(called), seq, at, kind.reading(), event);
        }
        Object implied = kind.reading().of(event, null);
        return implied == null ? null : Value.implied(event, implied, seq);
    }

    void kept(Row row) {
        Map<String, Value> values = new LinkedHashMap<>();
        kind.fields().forEach(field -> values.put(field, Value.kept(row.values().get(field))));
        pair(row.stream().name(), row.ids()).kept.add(new Side(values, 0, row.path()));
    }

    /** Discards the entries of all other records. Their rows were not read, so they would be reported as missing. */
    RecordPairs only(Set<String> ids) {
        pairs.keySet().removeIf(key -> key.ids.stream().noneMatch(it -> it != null && ids.contains(it)));
        return this;
    }

    private Pair pair(String stream, Map<String, ? extends @Nullable Object> values) {
        return pairs.computeIfAbsent(key(stream, values), key -> new Pair());
    }

    private Key key(String stream, Map<String, ? extends @Nullable Object> values) {
        List<@Nullable String> ids = new ArrayList<>();
        kind.ids().forEach(id -> ids.add(plain(values.get(id))));
        return new Key(stream, ids);
    }

    private static String place(String field) {
        if (field.equals(Comparison.STATUS)) {
            return "leaf/event";
        }
        boolean ofLeaf = field.equals(Comparison.EVIDENCE) || field.equals(Comparison.AUTHOR);
        return (ofLeaf ? "leaf/" : "data/") + field;
    }

    /**
     * Normalises a value for comparison: numbers by their value at canonical JSON's precision, everything else as canonical
     * JSON.
     */
    private static @Nullable String plain(@Nullable Object value) {
        if (value instanceof Number number) {
            return BigDecimal.valueOf(number.doubleValue()).stripTrailingZeros().toPlainString();
        }
        return value == null || value instanceof String || value instanceof Boolean
                ? Objects.toString(value, null)
                : HashChain.canonical(value);
    }

    void differences(Consumer<Difference> found) {
        List<MatchedSides> all = new ArrayList<>();
        match((key, logged, kept) -> all.add(new MatchedSides(key, logged, kept)));
        List<MatchedSides> missed =
                all.stream().filter(it -> it.kept == NOTHING).toList();
        Set<MatchedSides> taken = Collections.newSetFromMap(new IdentityHashMap<>());
        Map<MatchedSides, MatchedSides> renamed = new IdentityHashMap<>();
        all.stream()
                .filter(it -> it.told == NOTHING)
                .forEach(now -> missed.stream()
                        .filter(was -> !taken.contains(was) && renamed(was.key, now.key) >= 0)
                        .findFirst()
                        .ifPresent(was -> {
                            taken.add(was);
                            renamed.put(now, was);
                        }));
        for (MatchedSides it : all) {
            MatchedSides was = renamed.get(it);
            if (was != null) {
                found.accept(renamed(was, it));
                differences(was.key, was.told, it.kept, found);
            } else if (!taken.contains(it)) {
                differences(it.key, it.told, it.kept, found);
            }
        }
    }

    private Difference renamed(MatchedSides was, MatchedSides now) {
        int id = renamed(was.key, now.key);
        return new Difference(
                kind.name(),
                ids(was.key),
                kind.ids().get(id),
                was.key.ids.get(id),
                now.key.ids.get(id),
                now.key.stream,
                was.told.seq,
                now.kept.path);
    }

    private void differences(Key key, Side logged, Side kept, Consumer<Difference> found) {
        // looked up lazily, and only once
        SingletonSupplier<Optional<String>> page = SingletonSupplier.of(() -> Optional.ofNullable(
                kept.path == null ? kind.missedOn(new AuditStream(key.stream), ids(key)) : kept.path));
        for (String field : kind.fields()) {
            Value entered = logged.value(field);
            Value stands = kept.value(field);
            if (!entered.isSame(stands) && isComparable(field, logged)) {
                long seq = entered.seq == 0 ? logged.seq : entered.seq;
                found.accept(new Difference(
                        kind.name(),
                        ids(key),
                        field,
                        entered.plain(),
                        stands.plain(),
                        key.stream,
                        seq,
                        page.obtain().orElse(null)));
            }
        }
    }

    /**
     * Finds which identifying text of a record was changed, if it is the only change to its key. A different id means a
     * different record.
     */
    private static int renamed(Key was, Key now) {
        int changed = -1;
        for (int i = 0; i < now.ids.size(); i++) {
            String before = was.ids.get(i);
            String after = now.ids.get(i);
            if (!Objects.equals(before, after)) {
                if (changed >= 0
                        || before == null
                        || after == null
                        || Ids.find(before).isPresent()) {
                    return -1;
                }
                changed = i;
            }
        }
        return was.stream.equals(now.stream) ? changed : -1;
    }

    /** Reports every value that either side has, whether or not they are equal. */
    void forEachValue(Consumer<AuditedValue> each) {
        match((key, logged, kept) -> {
            for (String field : kind.fields()) {
                Value entered = logged.value(field);
                Value stands = kept.value(field);
                if ((entered.read != null || stands.read != null) && isComparable(field, logged)) {
                    boolean same = entered.isSame(stands);
                    // the same text, but the entry revokes it, so no entry supports the table's value
                    if (!same && entered.seq > 0 && Objects.equals(entered.json(), stands.json())) {
                        each.accept(new AuditedValue(
                                kind.name(),
                                ids(key),
                                field,
                                stands.json(),
                                key.stream,
                                0,
                                "",
                                differs(key, field, entered, stands, 0)));
                        continue;
                    }
                    long seq = entered.seq == 0 ? logged.seq : entered.seq;
                    each.accept(new AuditedValue(
                            kind.name(),
                            ids(key),
                            field,
                            same ? entered.json() : stands.json(),
                            key.stream,
                            seq,
                            entered.seq == 0 ? place(field) : entered.at,
                            same ? null : differs(key, field, entered, stands, seq)));
                }
            }
        });
    }

    private Difference differs(Key key, String field, Value entered, Value stands, long seq) {
        return new Difference(kind.name(), ids(key), field, entered.plain(), stands.plain(), key.stream, seq, null);
    }

    /** Whether the field can be compared. One that earlier releases did not log is compared only if the entries have it. */
    private boolean isComparable(String field, Side logged) {
        return !kind.later().contains(field) || logged.values.containsKey(field) || kind.entered() && logged == NOTHING;
    }

    private Map<String, String> ids(Key key) {
        Map<String, String> ids = new LinkedHashMap<>();
        for (int i = 0; i < key.ids.size(); i++) {
            ids.put(kind.ids().get(i), String.valueOf(key.ids.get(i)));
        }
        return ids;
    }

    private interface Matched {
        void accept(Key key, Side logged, Side kept);
    }

    /** Pairs the sides that agree most, so that a changed record is compared with its own entry. */
    private void match(Matched matched) {
        pairs.forEach((key, pair) -> {
            Matched found = kind.match() == Match.NUMBERED ? checkingPositions(pair, matched) : matched;
            if (kind.match() == Match.COPY) {
                Side logged = pair.logged.isEmpty() ? NOTHING : pair.logged.get(0);
                pair.kept.forEach(kept -> found.accept(key, logged, kept));
                return;
            }
            if (pair.logged.size() == 1 && pair.kept.size() == 1) {
                found.accept(key, pair.logged.remove(0), pair.kept.remove(0));
                return;
            }
            for (int agreed = kind.fields().size(); agreed >= 0; agreed--) {
                int least = agreed;
                pair.kept.removeIf(kept -> {
                    Optional<Side> logged = pair.logged.stream()
                            .filter(it -> agreed(it, kept) >= least)
                            .findFirst();
                    logged.ifPresent(it -> found.accept(key, it, kept));
                    return logged.isPresent() && pair.logged.remove(logged.get());
                });
            }
            pair.kept.forEach(kept -> found.accept(key, NOTHING, kept));
            if (kind.match() != Match.SOME) {
                pair.logged.forEach(logged -> found.accept(key, logged, NOTHING));
            }
        });
    }

    /** A row's number is a value to compare only if it contradicts the order of the entries. */
    private static Matched checkingPositions(Pair pair, Matched found) {
        List<Long> order = pair.logged.stream().map(Side::seq).toList();
        return (key, logged, kept) -> {
            if (kept.value(Comparison.NUMBER).isSame(Value.kept(order.indexOf(logged.seq) + 1))
                    || kept != NOTHING && logged == NOTHING) {
                kept.values.remove(Comparison.NUMBER);
            }
            found.accept(key, logged, kept);
        };
    }

    private long agreed(Side logged, Side kept) {
        return kind.fields().stream()
                .filter(it -> kind.match() == Match.NUMBERED && it.equals(Comparison.NUMBER)
                        || logged.value(it).isSame(kept.value(it))
                        || !isComparable(it, logged))
                .count();
    }
}
