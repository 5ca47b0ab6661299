package org.hito.creation.progress;

import java.util.List;
import org.hito.creation.phase.PhaseModels;
import org.hito.initiative.Initiatives;
import org.hito.organisation.register.OrganisationProfileSource.Section;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.answer.FormEntries;
import org.hito.workflow.task.page.TaskAside;
import org.springframework.stereotype.Component;

/** Tells whoever opens a repeated step which answer has sent the phase back. */
@Component
class LoopNotice implements TaskAside {

    private final FormEntries entries;
    private final Initiatives initiatives;
    private final ProgressReader reader;
    private final PhaseStatusTexts texts;

    LoopNotice(FormEntries entries, Initiatives initiatives, ProgressReader reader, PhaseStatusTexts texts) {
        this.entries = entries;
        this.initiatives = initiatives;
        this.reader = reader;
        this.texts = texts;
    }

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        return List.of();
    }

    @Override
    public List<String> warnings(TaskFacts task) {
        return PhaseModels.phase(task.process())
                .filter(it -> entries.newest(task.initiativeId(), task.form()).isPresent())
                .flatMap(it -> texts.ofLoop(reader.of(initiatives.get(task.initiativeId()), it)))
                .stream()
                .toList();
    }
}
