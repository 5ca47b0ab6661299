package org.hito.spreadsheet.upload;

import java.util.Set;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.hito.platform.BadInput;
import org.hito.spreadsheet.file.SheetStreamer;
import org.hito.spreadsheet.mapping.Message;
import org.hito.spreadsheet.mapping.Vocabulary;
import org.hito.spreadsheet.table.Sheet;
import org.springframework.context.MessageSource;
import org.springframework.core.io.Resource;
import org.springframework.stereotype.Component;

/** Imports a file that is too large to store or preview. It is read once, with progress. Call it outside a transaction. */
@Component
public class StreamedImports {

    /** One file at a time, because a format that cannot be streamed can take a third of the heap. */
    private final Semaphore turn = new Semaphore(1, true);

    private final SheetStreamer streamer;
    private final ImportProgress progress;
    private final MessageSource texts;

    StreamedImports(SheetStreamer streamer, ImportProgress progress, MessageSource texts) {
        this.streamer = streamer;
        this.progress = progress;
        this.texts = texts;
    }

    /**
     * @param fields their labels and synonyms are the accepted headings; see {@link Vocabulary#of}
     * @param rows receives each row below the headings, as the text of each field
     */
    public <F extends Enum<F>> void read(
            String name, Resource file, Class<F> fields, Set<F> required, Consumer<Function<F, String>> rows) {
        try (ImportProgress.Task task = progress.track(name)) {
            StreamedTable<F> table = new StreamedTable<>(Vocabulary.of(texts, fields), required, rows, task::reach);
            turn.acquireUninterruptibly();
            try {
                streamer.read(name, file, table);
            } finally {
                turn.release();
            }
            if (!table.missing().isEmpty()) {
                throw new BadInput(
                        "problem.sheet-missing-headings",
                        table.missing().stream()
                                .map(it -> Message.of(it).in(texts))
                                .collect(Collectors.joining(", ")),
                        Sheet.MOST_TITLES);
            }
        }
    }
}
