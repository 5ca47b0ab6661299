package org.hito.register;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.stereotype.Component;
import org.springframework.util.function.SingletonSupplier;

/** Starts the declaration of a {@link Register}. */
@Component
public class Registers {

    /** Loaded on first use, because the services depend on all registers. */
    private final ObjectProvider<RowChanges> changes;

    Registers(ObjectProvider<RowChanges> changes) {
        this.changes = changes;
    }

    /** @param name as given to {@code RecordType.amendable} */
    public Register of(String name) {
        return new Register(name, SingletonSupplier.of(changes::getObject));
    }
}
