package org.hito.council.advisory.web;

import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.hito.council.advisory.Consultations;
import org.hito.council.advisory.OpinionRequest;
import org.hito.council.item.ItemTitles;
import org.hito.workflow.task.TaskFacts;
import org.hito.workflow.task.page.TaskAside;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Shows the question and its documents next to an adviser's task. */
@Component
class OpinionAside implements TaskAside {

    private final Consultations consultations;
    private final ItemTitles titles;
    private final MessageSource texts;

    OpinionAside(Consultations consultations, ItemTitles titles, MessageSource texts) {
        this.consultations = consultations;
        this.titles = titles;
        this.texts = texts;
    }

    @Override
    public List<Section> sectionsFor(TaskFacts task) {
        if (!task.process().equals("advisory-opinion")) {
            return List.of();
        }
        OpinionRequest request = consultations.get(UUID.fromString(task.businessKey()));
        Stream<Line> title = Stream.of(new Line(request.title(), null, "/opinions/" + request.id()));
        Stream<Line> text = request.text().lines().map(it -> new Line(it, null, null));
        Stream<Line> documentLines =
                request.papers().stream().map(it -> new Line(titles.say(it.name()), null, it.href()));
        return List.of(new Section(
                texts.getMessage("council.opinion.aside", null, LocaleContextHolder.getLocale()),
                true,
                Stream.of(title, text, documentLines).flatMap(it -> it).toList()));
    }
}
