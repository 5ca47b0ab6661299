package org.hito.register;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.i18n.Amounts;
import org.hito.platform.list.Lists;
import org.hito.platform.list.RecordList;
import org.hito.platform.sql.RecordField;
import org.jspecify.annotations.Nullable;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.PathVariable;

/** Serves the generated list page and detail pages of one {@link Register} (a declared record type). */
record RegisterPages<T extends Record>(Register<T> register, String texts, Services services) {

    /** The services that the pages of all registers share. */
    @Component
    record Services(
            InitiativeFrames frames, Lists lists, Documents documents, Amounts amounts, MessageSource messages) {}

    /** @param label a message key */
    record Fact(String label, String text) {}

    /** @param label a message key */
    record Attachments(String label, List<DocumentView> files) {}

    String list(@PathVariable String id, Model model) {
        UUID initiative = Ids.ofInitiative(id);
        String path = register.listPath().orElseThrow();
        RecordList<T> list = services.lists.of(
                path.substring(path.lastIndexOf('/') + 1),
                register.columns().ordered(register.store().of(initiative, "")));
        register.columns().addTo(list, it -> register.ownPage().isPresent() ? register.page(it) : null);
        boolean writable = register.annullable()
                .permission(register.newRow(Map.of("initiative", initiative)))
                .isGranted();
        list.records(register.annullable().type(), initiative, register.store()::id)
                .writable(writable)
                .empty(texts + ".none")
                .addTo(model);
        model.addAttribute("lead", message(texts + ".lead").orElse(null));
        model.addAttribute(
                "addLabel", register.addLabel().filter(it -> writable).orElse(null));
        addFrame(initiative, model);
        return "register/list";
    }

    String one(@PathVariable String id, Model model) {
        T record = register.store().get(id);
        UUID initiative = Objects.requireNonNull(register.store().initiative(record));
        List<Fact> facts = new ArrayList<>();
        List<Attachments> attachments = new ArrayList<>();
        for (RecordField field : register.store().fields()) {
            Object value = field.value(record);
            String label = RegisterColumns.label(field).orElse(null);
            if (label == null || !isShown(field, value)) {
                continue;
            }
            if (value instanceof List<?> ids) {
                attachments.add(new Attachments(
                        message(label).isPresent() ? label : "record.files",
                        services.documents.views(
                                initiative, ids.stream().map(String::valueOf).toList())));
            } else {
                facts.add(new Fact(label, text(field, Objects.requireNonNull(value))));
            }
        }
        model.addAttribute("recordType", register.annullable().type());
        model.addAttribute("heading", register.columns().title(record));
        model.addAttribute("facts", facts);
        model.addAttribute("attachments", attachments);
        addFrame(initiative, model);
        return "register/record";
    }

    /** The title is the page's heading. Ids, empty values and unset flags say nothing to a reader. */
    private boolean isShown(RecordField field, @Nullable Object value) {
        return value != null
                && !(value instanceof UUID || value.equals(false) || value.equals(""))
                && register.columns().title().filter(field::equals).isEmpty();
    }

    private String text(RecordField field, Object value) {
        String currency = field.annotation(Listed.class).map(Listed::currency).orElse("");
        return currency.isEmpty() ? services.lists.text(value) : services.amounts.of((BigDecimal) value, currency);
    }

    private Optional<String> message(String key) {
        return Optional.ofNullable(services.messages.getMessage(key, null, null, LocaleContextHolder.getLocale()));
    }

    private void addFrame(UUID initiative, Model model) {
        model.addAttribute("initiative", services.frames.of(initiative));
        model.addAttribute("listTitle", texts + ".title");
        model.addAttribute("listPath", register.listPath().orElseThrow().replace("{id}", initiative.toString()));
    }
}
