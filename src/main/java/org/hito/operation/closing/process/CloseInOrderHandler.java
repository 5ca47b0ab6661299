package org.hito.operation.closing.process;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.hito.command.Irreversible;
import org.hito.initiative.closure.ClosureOutcome;
import org.hito.initiative.closure.OpenItemsAtClosure.OpenItem;
import org.hito.operation.closing.ClosureOpenItems;
import org.hito.operation.closing.WindUpInitiative;
import org.hito.operation.closing.WindUpInitiative.ItemOutcome;
import org.hito.operation.closing.process.CloseInOrderForm.Row;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.form.FormHandler;
import org.hito.workflow.task.form.FormPrefill;
import org.springframework.stereotype.Component;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Prefills the closure form with the open items, and closes the initiative on submission. */
@Component
@Irreversible("confirm.close-initiative")
class CloseInOrderHandler implements FormHandler<CloseInOrderForm> {

    private final ClosureOpenItems closureOpenItems;
    private final WindUpInitiative windUpInitiative;
    private final JsonMapper json;

    CloseInOrderHandler(ClosureOpenItems closureOpenItems, WindUpInitiative windUpInitiative, JsonMapper json) {
        this.closureOpenItems = closureOpenItems;
        this.windUpInitiative = windUpInitiative;
        this.json = json;
    }

    @Override
    public FormPrefill prefill(TaskFacts task) {
        ObjectNode data = json.createObjectNode();
        List<OpenItem> money = closureOpenItems.money(task.initiativeId());
        rows(data, "money", money);
        rows(data, "matters", closureOpenItems.of(task.initiativeId()));
        return money.isEmpty() ? new FormPrefill(data, Map.of(), Map.of("money", "=true")) : FormPrefill.of(data);
    }

    private static void rows(ObjectNode data, String list, List<OpenItem> open) {
        ArrayNode rows = data.putArray(list);
        open.forEach(it -> rows.addObject().put("matter", it.line()));
    }

    @Override
    public Map<String, Object> submitted(TaskFacts task, CloseInOrderForm form) {
        List<ItemOutcome> decided = new ArrayList<>();
        decide(
                closureOpenItems.money(task.initiativeId()),
                true,
                form.money() == null ? List.of() : form.money(),
                decided);
        decide(closureOpenItems.of(task.initiativeId()), false, form.matters(), decided);
        windUpInitiative.execute(UUID.fromString(task.businessKey()), decided, form.farewell());
        return Map.of();
    }

    /** Matches rows to open items by their text, because items may have changed since the form was loaded. */
    private static void decide(List<OpenItem> open, boolean money, List<Row> rows, List<ItemOutcome> decided) {
        List<Row> left = new ArrayList<>(rows);
        for (OpenItem it : open) {
            left.stream()
                    .filter(row -> it.line().equals(row.matter()))
                    .findFirst()
                    .ifPresent(row -> {
                        left.remove(row);
                        decided.add(new ItemOutcome(it.things(), money, new ClosureOutcome(row.fate(), row.keeper())));
                    });
        }
    }
}
