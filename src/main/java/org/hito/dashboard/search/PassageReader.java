package org.hito.dashboard.search;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.hito.audit.record.PassageSource;
import org.hito.audit.record.PassageSource.Ref;
import org.hito.audit.record.PassageSource.Text;
import org.hito.platform.problem.ProblemException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads records as the current user during one search. A record that several of its queries propose is read once. */
final class PassageReader {

    private static final Logger LOG = LoggerFactory.getLogger(PassageReader.class);

    /** Limits the memory of a search that reads many long files. */
    private static final int MOST_CHARACTERS = 2_000_000;

    private record Key(String source, Ref ref) {}

    private final Map<Key, Optional<Text>> known = new HashMap<>();
    private long characters;

    /** Empty if the user may not read the record, or if it is damaged. */
    Optional<Text> read(PassageSource source, Ref ref) {
        Key key = new Key(source.name(), ref);
        Optional<Text> kept = known.get(key);
        if (kept != null) {
            return kept;
        }
        Optional<Text> text = load(source, ref);
        if (characters < MOST_CHARACTERS) {
            known.put(key, text);
            characters += text.stream()
                    .flatMap(it -> it.passages().stream())
                    .mapToLong(it -> it.text().length())
                    .sum();
        }
        return text;
    }

    private static Optional<Text> load(PassageSource source, Ref ref) {
        try {
            return source.readable().apply(ref);
        } catch (ProblemException _) {
            return Optional.empty();
        } catch (RuntimeException failure) {
            LOG.warn(
                    "The search cannot read {} {}: {}",
                    source.name(),
                    ref.record(),
                    failure.getClass().getName());
            return Optional.empty();
        }
    }
}
