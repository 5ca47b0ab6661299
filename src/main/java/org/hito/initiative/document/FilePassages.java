package org.hito.initiative.document;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hito.audit.record.Passage;
import org.hito.audit.record.PassageSource;
import org.hito.audit.record.PassageSource.Kind;
import org.hito.audit.record.PassageSource.Ref;
import org.hito.audit.record.PassageSource.Text;
import org.hito.document.DocumentView;
import org.hito.document.FileText;
import org.hito.document.FileTexts;
import org.springframework.context.MessageSource;
import org.springframework.context.i18n.LocaleContextHolder;
import org.springframework.stereotype.Component;

/** Lets those who may download a file find its pages, until it is withdrawn. */
@Component
class FilePassages implements PassageSource.Declaration {

    /** A file is part 1 if a text for readers outside the team names it, and otherwise part 0. */
    private static final String FILES = """
            WITH named AS MATERIALIZED (SELECT string_agg(text, ' ') COLLATE "C" AS texts FROM (%s) t (text))
            SELECT id AS record, sign(coalesce(strpos(texts, CAST(id AS text)), 0))::int AS part, initiative, uploaded_at AS at, state AS version
            FROM (%s) d, named WHERE initiative = :owner
            """;

    private final List<FileNamingTexts> naming;
    private final ReadDocument documents;
    private final FileTexts texts;
    private final MessageSource messages;

    FilePassages(List<FileNamingTexts> naming, ReadDocument documents, FileTexts texts, MessageSource messages) {
        this.documents = documents;
        this.texts = texts;
        this.naming = naming;
        this.messages = messages;
    }

    @Override
    public List<PassageSource> passageSources() {
        String named = naming.stream().flatMap(FileNamingTexts::namingTexts).collect(Collectors.joining(" UNION ALL "));
        return List.of(new PassageSource(
                "file",
                Kind.FILE,
                FILES.formatted(named, FileTexts.TRIED),
                it -> documents.searchCondition(it, "s.initiative", "s.part = 1"),
                it -> texts.of(it.record()).pages().stream().flatMap(page -> Passage.of("", "", page)),
                this::read));
    }

    private Optional<Text> read(Ref ref) {
        return documents
                .find(ref.record().toString())
                .filter(it -> !it.withdrawn())
                .map(it -> new Text(
                        it.initiative() + it.name(), it.name(), "/documents/" + it.id() + "/details", pages(it)));
    }

    private List<Passage> pages(DocumentView file) {
        List<String> pages = texts.of(file.id()).pages();
        return IntStream.rangeClosed(1, pages.size())
                .mapToObj(it -> new Passage(
                        pages.size() == 1
                                ? ""
                                : messages.getMessage(
                                        FileText.pageKey(file), new Object[] {it}, LocaleContextHolder.getLocale()),
                        pages.get(it - 1),
                        "?page=" + it + "#text"))
                .toList();
    }
}
