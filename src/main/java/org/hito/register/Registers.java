package org.hito.register;

import org.hito.audit.record.Aspect;
import org.hito.audit.record.RecordType;
import org.hito.platform.community.CommunityCalendar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/**
 * The factory with which modules declare a {@link Register} (a record type with generated storage, pages and API), or only
 * the {@link RowCorrections} of a record type with its own storage.
 */
@Component
public class Registers {

    /** Loaded on first use, because the services depend on all registers. */
    private final ObjectProvider<RowChanges> changes;

    private final RecordStore.Services services;
    private final CommunityCalendar calendar;

    Registers(ObjectProvider<RowChanges> changes, RecordStore.Services services, CommunityCalendar calendar) {
        this.changes = changes;
        this.services = services;
        this.calendar = calendar;
    }

    /** @param type a simple or community-wide record type that is {@code amendable} */
    public <T extends Record> Register<T> of(RecordType<T> type, Class<T> record) {
        String name = type.first(Aspect.Amended.class)
                .orElseThrow(() -> new IllegalStateException("Record type " + type.name() + " needs amendable(...)"))
                .records()
                .name();
        return new Register<>(record, store(type, record), corrections(name), calendar);
    }

    /** For a service that the register's own rules depend on. Others use {@link Register#store}. */
    public <T extends Record> RecordStore<T> store(RecordType<T> type, Class<T> record) {
        return new RecordStore<>(type, record, services);
    }

    /** @param name as given to {@code RecordType.amendable} */
    public RowCorrections corrections(String name) {
        return new RowCorrections(name, SingletonSupplier.of(changes::getObject));
    }
}
