package org.hito.audit.record;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.hito.audit.HistoryEntry;
import org.hito.audit.record.Aspect.Event;
import org.hito.audit.record.Aspect.InitiativeSection;
import org.hito.audit.record.Aspect.Page;
import org.hito.audit.record.Aspect.Retention;
import org.hito.audit.record.Aspect.Table;
import org.hito.platform.past.RecordPages;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** The registry of all declared record types. The application does not start if two of them claim the same name, table, event or path. */
@Component
public class RecordTypes implements RecordPages, SmartInitializingSingleton {

    /** Loaded on first use: declarations depend on services that depend on this registry. */
    private final SingletonSupplier<Index> index;

    @Autowired
    RecordTypes(ObjectProvider<RecordDeclaration> declarations) {
        this.index = SingletonSupplier.of(() -> new Index(declarations.stream()
                .<RecordType<?>>flatMap(it -> it.recordTypes().stream())
                .toList()));
    }

    RecordTypes(List<RecordType<?>> types) {
        this.index = SingletonSupplier.of(new Index(types));
    }

    @Override
    public void afterSingletonsInstantiated() {
        index.obtain();
    }

    public List<RecordType<?>> all() {
        return index.obtain().types;
    }

    /** One aspect of all record types. */
    public <A extends Aspect> List<A> all(Class<A> kind) {
        return all().stream().flatMap(it -> it.all(kind).stream()).toList();
    }

    /** The record type whose paths begin with this segment, such as {@code needs}. */
    public Optional<RecordType<?>> inCollection(String segment) {
        return Optional.ofNullable(index.obtain().collections.get(segment));
    }

    /** The record type that this section of an initiative lists, such as {@code /initiatives/{id}/needs}. */
    public Optional<RecordType<?>> listedOn(String path) {
        return all().stream()
                .filter(it -> it.all(InitiativeSection.class).contains(new InitiativeSection(path)))
                .findFirst();
    }

    /** Never {@link ReadRule#FORM}. An undeclared event is for auditors only, and a chamber's own process for the team. */
    public ReadRule readRule(HistoryEntry entry) {
        Index known = index.obtain();
        ReadRule rule = known.events.getOrDefault(entry.event(), ReadRule.AUDITORS);
        if (rule != ReadRule.FORM) {
            return rule;
        }
        Map<String, @Nullable Object> data = entry.data();
        return data == null
                ? ReadRule.AUDITORS
                : known.processes.getOrDefault(String.valueOf(data.get("process")), ReadRule.TEAM);
    }

    /** The tables in which names stay when a person is erased, each with the reason. */
    public Map<String, RetentionClass> retainedTables() {
        return Collections.unmodifiableMap(index.obtain().retainedTables);
    }

    /** The audit events in which names stay when a person is erased, each with the reason. */
    public Map<String, RetentionClass> retainedEvents() {
        return Collections.unmodifiableMap(index.obtain().retainedEvents);
    }

    @Override
    public List<String> asOfPaths() {
        return all(Page.class).stream().filter(Page::asOf).map(Page::path).toList();
    }

    private static final class Index {

        private final List<RecordType<?>> types;
        private final Map<String, RecordType<?>> collections = new HashMap<>();
        private final Map<String, ReadRule> events = new HashMap<>();
        private final Map<String, ReadRule> processes = new HashMap<>();
        private final Map<String, RetentionClass> retainedTables = new TreeMap<>();
        private final Map<String, RetentionClass> retainedEvents = new TreeMap<>();
        private final Map<String, String> claims = new HashMap<>();

        Index(List<RecordType<?>> types) {
            this.types = List.copyOf(types);
            types.forEach(this::add);
        }

        private void add(RecordType<?> type) {
            claim("name", type.name(), type);
            type.all(Table.class).forEach(it -> claim("table", it.name(), type));
            type.all(InitiativeSection.class).forEach(it -> claim("section", it.path(), type));
            type.all(Page.class).stream().map(Page::collection).distinct().forEach(it -> {
                claim("collection", it, type);
                collections.put(it, type);
            });
            for (Event event : type.all(Event.class)) {
                claim("event", event.name(), type);
                events.put(event.name(), Objects.requireNonNullElse(event.rule(), type.readRule()));
            }
            for (Aspect.Process process : type.all(Aspect.Process.class)) {
                claim("process", process.key(), type);
                processes.put(process.key(), process.rule());
            }
            type.all(Retention.class).forEach(it -> keep(type, it));
        }

        private void keep(RecordType<?> type, Retention retention) {
            List<String> tables =
                    type.all(Table.class).stream().map(Table::name).toList();
            List<String> own =
                    Stream.concat(tables.stream(), type.eventNames().stream()).toList();
            for (String name : retention.names().isEmpty() ? own : retention.names()) {
                if (!own.contains(name)) {
                    throw new IllegalStateException("Record type " + type.name() + " has no table or event " + name);
                }
                (tables.contains(name) ? retainedTables : retainedEvents).put(name, retention.retentionClass());
            }
        }

        private void claim(String what, String name, RecordType<?> type) {
            String other = claims.putIfAbsent(what + " " + name, type.name());
            if (other != null) {
                throw new IllegalStateException(
                        "The %s %s is declared by both %s and %s".formatted(what, name, other, type.name()));
            }
        }
    }
}
