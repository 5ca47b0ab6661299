package org.hito.history.web;

import jakarta.servlet.http.HttpServletRequest;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.hito.annulment.AnnullableRecord;
import org.hito.annulment.AnnullableRecordLoader;
import org.hito.annulment.Annulment;
import org.hito.annulment.Annulments;
import org.hito.command.Target;
import org.hito.history.RecordDetails;
import org.hito.initiative.InitiativeAccess;
import org.hito.initiative.page.InitiativeFrames;
import org.hito.platform.Ids;
import org.hito.platform.past.TodayOnly;
import org.hito.platform.sql.PageLimit;
import org.jspecify.annotations.Nullable;
import org.springframework.stereotype.Controller;
import org.springframework.ui.Model;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RequestParam;

/** The page of any record that can be annulled, and the list of an initiative's annulled records. */
@Controller
class RecordPages {

    record AnnulledRow(Annulment annulment, AnnullableRecord record) {}

    private final AnnullableRecordLoader records;
    private final Annulments annulments;
    private final RecordDetails details;
    private final InitiativeAccess access;
    private final InitiativeFrames frames;

    RecordPages(
            AnnullableRecordLoader records,
            Annulments annulments,
            RecordDetails details,
            InitiativeAccess access,
            InitiativeFrames frames) {
        this.records = records;
        this.annulments = annulments;
        this.details = details;
        this.access = access;
        this.frames = frames;
    }

    @GetMapping("/records/{type}/{id}")
    @TodayOnly
    String one(HttpServletRequest request, Model model) {
        AnnullableRecord record = records.find(Target.of(request));
        Optional<Annulment> annulment = details.annulment(record);
        model.addAttribute("record", record);
        model.addAttribute("annulment", annulment.orElse(null));
        model.addAttribute("values", annulment.isPresent() ? List.of() : details.values(record));
        model.addAttribute("changes", details.changes(record).orElse(null));
        return "annulment/record";
    }

    @GetMapping("/initiatives/{id}/annulled")
    @TodayOnly
    String annulled(
            @PathVariable String id,
            @RequestParam(defaultValue = "") String type,
            @RequestParam(required = false) @Nullable String after,
            Model model) {
        UUID initiative = Ids.ofInitiative(id);
        access.requireWorkAccess(initiative);
        model.addAttribute("initiative", frames.of(initiative));
        model.addAttribute("filtered", !type.isEmpty());
        model.addAttribute(
                "rows",
                annulments.page(initiative, type, after, PageLimit.DEFAULT).with(this::readable));
        return "annulment/annulled";
    }

    private List<AnnulledRow> readable(List<Annulment> page) {
        return page.stream()
                .flatMap(it -> records.find(it.type(), it.id()).map(record -> new AnnulledRow(it, record)).stream())
                .toList();
    }
}
