package org.hito.dashboard.search;

import java.util.List;
import org.hito.audit.record.PassageSource.Kind;
import org.hito.document.DocumentView;
import org.hito.document.Documents;
import org.hito.document.FileTexts;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.annotation.Scheduled;
import org.springframework.stereotype.Component;

/** Reads the text of new files into the search, one at a time and the newest first. */
@Component
public class FileIndexer {

    /** The files that are not in the index, as what follows {@code FROM}. Counting first is faster when there are none. */
    static final String WAITING = """
            (%1$s) d WHERE (SELECT count(*) FROM (%1$s) f) <> (SELECT count(*) FROM search_entry WHERE source = 'file')
              AND NOT EXISTS (SELECT 1 FROM search_entry WHERE source = 'file' AND record = d.id)
            """.formatted(FileTexts.FILES);

    private static final int BATCH = 20;

    private final Documents documents;
    private final FileTexts texts;
    private final PassageIndex index;
    private final JdbcClient jdbc;

    FileIndexer(Documents documents, FileTexts texts, PassageIndex index, JdbcClient jdbc) {
        this.documents = documents;
        this.texts = texts;
        this.index = index;
        this.jdbc = jdbc;
    }

    @Scheduled(initialDelayString = "5s", fixedDelayString = "5s")
    public void indexNewFiles() {
        List<String> waiting;
        do {
            waiting = jdbc.sql("SELECT CAST(id AS text) FROM " + WAITING + " ORDER BY uploaded_at DESC LIMIT " + BATCH)
                    .query(String.class)
                    .list();
        } while (waiting.stream().flatMap(it -> documents.find(it).stream()).allMatch(this::add)
                && waiting.size() == BATCH);
    }

    /** Returns whether to go on. */
    private boolean add(DocumentView file) {
        texts.extract(file);
        return PassageIndex.isRunning() && index.update(file.initiative(), Kind.FILE::equals);
    }
}
