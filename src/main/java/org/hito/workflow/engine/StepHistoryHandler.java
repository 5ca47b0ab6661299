package org.hito.workflow.engine;

import java.util.function.Supplier;
import org.camunda.bpm.engine.impl.db.entitymanager.DbEntityManager;
import org.camunda.bpm.engine.impl.history.event.HistoricActivityInstanceEventEntity;
import org.camunda.bpm.engine.impl.history.event.HistoryEvent;
import org.camunda.bpm.engine.impl.history.handler.DbHistoryEventHandler;
import org.hito.audit.AuditLog;
import org.hito.workflow.history.HistoryValues;
import org.springframework.util.function.SingletonSupplier;

/**
 * Writes the engine's history rows and records each in the audit log. It ends a step without reading its start time: the
 * engine does that only to store the duration, which can be calculated from the two times.
 */
class StepHistoryHandler extends DbHistoryEventHandler {

    private final Supplier<AuditLog.EngineHistory> auditLog;

    /** @param auditLog looked up late, because the engine is made before it */
    StepHistoryHandler(Supplier<AuditLog.EngineHistory> auditLog) {
        this.auditLog = SingletonSupplier.of(auditLog);
    }

    @Override
    protected void insertOrUpdate(HistoryEvent event) {
        DbEntityManager entities = getDbEntityManager();
        if (event instanceof HistoricActivityInstanceEventEntity
                && event.getId() != null
                && !isInitialEvent(event)
                && entities.getCachedEntity(event.getClass(), event.getId()) == null) {
            entities.merge(event);
        } else {
            super.insertOrUpdate(event);
        }
        HistoryValues.of(event).ifPresent(auditLog.get()::attach);
    }
}
