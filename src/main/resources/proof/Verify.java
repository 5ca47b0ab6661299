import java.io.BufferedReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyFactory;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.spec.X509EncodedKeySpec;
import java.util.*;
import java.util.stream.Stream;

/**
 * Verifies the proof in the current folder, without a Hito server. Run: java Verify.java
 * README.txt describes the format and what it proves.
 *
 * Optional arguments are checkpoints from an independent source: checkpoint files, a folder of them, or hashes as
 * printed in signed minutes.
 *
 * Exit codes:
 *   0  Everything matches.
 *   1  Something does not match or cannot be read. The first problem is printed.
 *   2  The proof is consistent, but an argument could not be compared with it: the checkpoint is not in the proof, or
 *      signs none of its entries.
 *
 * A "stream" is one history of the audit log. A "place" identifies an entry by its stream and its sequence number,
 * separated by a space.
 */
class Verify {

    /** The folder being verified. A sample has one subfolder per decision, which is verified in the same way. */
    static Path HERE = Path.of("");
    /** File name -> SHA-256, for every file except files.txt, files.sig and Verify.java. */
    static final Map<String, String> HASHES = new TreeMap<>();
    /** The public keys of the checkpoints, by their SHA-256. */
    static final Map<String, byte[]> KEYS = new TreeMap<>();
    /** Checkpoint hash -> the places that it signs. */
    static final Map<String, Set<String>> CHECKPOINTS = new LinkedHashMap<>();
    /** The signed places whose entries are in this proof. */
    static final Set<String> COMPARED = new HashSet<>();
    /** Place -> the hash of that entry according to a checkpoint. */
    static final Map<String, String> SIGNED = new TreeMap<>();
    /** Place -> the time of an alarm that Hito did not write that entry. */
    static final Map<String, String> FORGED = new TreeMap<>();
    /** The alarms that have been resolved, each as its place followed by its time. */
    static final Set<String> RESOLVED = new HashSet<>();
    /** Public key of a Hito instance that writes entries -> when it was first seen, and at which entry. */
    static final Map<String, String> WRITERS = new TreeMap<>();
    /** Place and name of an erased value -> its replacement. Removed when a later entry confirms the erasure. */
    static final Map<String, String> ERASED = new TreeMap<>();
    /** Place -> the records that must match that entry. */
    static final Map<String, List<Map<String, String>>> RECORDS = new TreeMap<>();
    /** "id,day,amount" of each expense in the entries, unless a later one annuls it. Older entries have an empty id. */
    static final List<String> EXPENSES = new ArrayList<>();

    public static void main(String[] known) throws Exception {
        try {
            Set<String> included = folder();
            Map<String, Set<String>> arguments = new LinkedHashMap<>();
            for (String one : known) arguments.put(one, knownHashes(one));
            long entries = entries();
            if (HASHES.containsKey("sample.json")) redraw();
            Set<String> all = new TreeSet<>(HASHES.keySet());
            for (String name : all) {
                if (!name.matches("[0-9]+/files.txt")) continue;
                HERE = Path.of(name).getParent();
                HASHES.clear();
                included.addAll(folder());
                entries += entries();
            }
            System.out.println("Todo coincide / Everything matches: " + all.size() + " archivos/files, " + entries + " registros/entries");
            if (all.contains("sample.json")) System.out.println("La muestra coincide. No se prueba que la lista de candidatos sea completa"
                    + " / The sample matches. This does not prove that the list of candidates is complete");
            System.out.println("Compare con una fuente independiente / Compare with an independent source:");
            for (String hash : included) System.out.println("  punto de control/checkpoint " + hash);
            for (String key : KEYS.keySet()) System.out.println("  clave/key " + key);
            for (var one : WRITERS.entrySet()) System.out.println("  clave de instancia/instance key " + hex(sha256(Base64.getDecoder().decode(one.getKey())))
                    + " desde/since " + one.getValue());
            boolean allCompared = true;
            for (var one : arguments.entrySet()) {
                Set<String> places = new HashSet<>();
                for (String hash : one.getValue()) places.addAll(CHECKPOINTS.getOrDefault(hash, Set.of()));
                boolean compared = !Collections.disjoint(places, COMPARED);
                System.out.println((compared ? "Coincide / Matches: "
                        : places.isEmpty() ? "SIN COMPARAR, no es un error: esta prueba no incluye ese punto de control."
                        + " Pida su archivo / NOT COMPARED, which is not a failure: this proof does not include the checkpoint. Ask for its file: "
                        : "SIN COMPARAR, no es un error: el punto de control no firma ninguno de estos registros. Indique la carpeta con todos sus"
                        + " puntos de control / NOT COMPARED, which is not a failure: the checkpoint signs none of these entries. Pass the folder with all your checkpoints: ")
                        + one.getKey());
                allCompared &= compared;
            }
            if (!allCompared) System.exit(2);
        } catch (Wrong wrong) {
            System.out.println("ERROR / FAILED: " + wrong.getMessage());
            System.exit(1);
        } catch (IOException | RuntimeException | java.security.GeneralSecurityException unreadable) {
            System.out.println("ERROR / FAILED: no se puede leer / cannot be read: " + unreadable);
            System.exit(1);
        }
    }

    /**
     * Verifies the file list, the checkpoints, and that the key of a checkpoint signed the list. Returns the hashes of the
     * folder's checkpoints.
     */
    static Set<String> folder() throws Exception {
        files();
        Set<String> checkpoints = new LinkedHashSet<>();
        for (String name : HASHES.keySet()) if (name.startsWith("checkpoints/")) checkpoints.add(checkpoint(name));
        byte[] seal = Files.readAllBytes(HERE.resolve("files.sig"));
        byte[] list = Files.readAllBytes(HERE.resolve("files.txt"));
        boolean sealed = false;
        for (byte[] key : KEYS.values()) sealed |= signed(key, list, seal);
        must(sealed, "La firma no corresponde a la lista de archivos", "The signature does not match the file list", "files.txt, files.sig");
        return checkpoints;
    }

    /** Verifies that the folder contains exactly the files listed in files.txt, each with the listed SHA-256. */
    static void files() throws Exception {
        try (Stream<Path> all = Files.walk(HERE)) {
            for (Path file : (Iterable<Path>) all.filter(Files::isRegularFile)::iterator) {
                String name = HERE.relativize(file).toString().replace('\\', '/');
                if (!Set.of("files.txt", "files.sig", "Verify.java").contains(name)) HASHES.put(name, hex(sha256(file)));
            }
        }
        Set<String> listed = new HashSet<>();
        for (String line : Files.readAllLines(HERE.resolve("files.txt"))) {
            must(line.length() > 66, "No se entiende files.txt", "Damaged line in files.txt", line);
            String name = line.substring(66);
            must(HASHES.containsKey(name), "Falta un archivo de files.txt", "files.txt names a file that is not here", name);
            must(line.equals(HASHES.get(name) + "  " + name), "No coincide con files.txt", "Does not match files.txt", name);
            listed.add(name);
        }
        for (String name : HASHES.keySet()) must(listed.contains(name), "No figura en files.txt", "Not in files.txt", name);
    }

    /**
     * Returns the checkpoint hashes for one command-line argument: a checkpoint file, a folder of them, or a hash. Files are
     * verified and loaded, so the entries are also compared with them.
     */
    static Set<String> knownHashes(String known) throws Exception {
        Set<String> hashes = new HashSet<>();
        if (!Files.isDirectory(Path.of(known))) return Set.of(Files.exists(Path.of(known)) ? checkpoint(known) : known);
        try (Stream<Path> all = Files.list(Path.of(known))) {
            for (Path file : (Iterable<Path>) all::iterator) if (("" + file).endsWith(".json")) hashes.add(checkpoint("" + file));
        }
        return hashes;
    }

    /**
     * Verifies a checkpoint's signature with the public key in its file, and loads its alarms, its signers and its heads (the
     * last entry of each listed stream at that time). Returns the checkpoint's hash.
     */
    static String checkpoint(String name) throws Exception {
        Map<String, String> file = fields(Files.readString(HERE.resolve(name)));
        String statement = text(file.get("statement"));
        byte[] key = Base64.getDecoder().decode(text(file.get("publicKey")));
        byte[] signature = Base64.getDecoder().decode(text(file.get("signature")));
        must(signed(key, bytes(statement), signature), "La firma no coincide", "The signature does not match", name);
        KEYS.put(hex(sha256(key)), key);
        Set<String> places = new HashSet<>();
        for (var head : fields(fields(statement).get("heads")).entrySet()) {
            Map<String, String> last = fields(head.getValue());
            String place = head.getKey() + " " + last.get("seq");
            String before = SIGNED.put(place, text(last.get("hash")));
            must(before == null || before.equals(SIGNED.get(place)), "Dos puntos de control se contradicen", "Checkpoints differ", place);
            places.add(place);
        }
        for (Map<String, String> alarm : list(fields(statement).get("alarms"))) {
            String place = text(alarm.get("stream")) + " " + alarm.get("seq");
            if (alarm.containsKey("mended")) RESOLVED.add(place + alarm.get("at"));
            else if (text(alarm.get("flaw")).equals("NOT_SIGNED")) FORGED.put(place, alarm.get("at"));
        }
        for (Map<String, String> signer : list(fields(statement).get("signers")))
            WRITERS.put(text(signer.get("publicKey")), text(signer.get("at")) + ", " + text(signer.get("stream")) + " " + signer.get("seq"));
        String hash = hex(sha256(bytes(statement)));
        CHECKPOINTS.put(hash, places);
        return hash;
    }

    /**
     * Verifies the hash chain of each stream. The chain must match every checkpoint that names one of its entries, and a
     * checkpoint must sign its last entry. Also verifies the entries' values and compares the records with their entries.
     * Returns the number of entries.
     */
    static long entries() throws Exception {
        if (HASHES.containsKey("records.jsonl")) for (String line : Files.readAllLines(HERE.resolve("records.jsonl"))) {
            Map<String, String> record = fields(line);
            RECORDS.computeIfAbsent(text(record.get("stream")) + " " + record.get("entry"), it -> new ArrayList<>()).add(record);
        }
        long entries = 0;
        for (String name : HASHES.keySet()) {
            if (!name.startsWith("entries/")) continue;
            byte[] hash = {};
            String place = "";
            long number = 0;
            try (BufferedReader lines = Files.newBufferedReader(HERE.resolve(name))) {
                for (String line = lines.readLine(); line != null; line = lines.readLine(), entries++) {
                    Map<String, String> entry = fields(line);
                    Map<String, String> leaf = fields(entry.get("leaf"));
                    place = text(leaf.get("stream")) + " " + ++number;
                    must(leaf.get("seq").equals("" + number), "Falta un registro", "An entry is missing", place);
                    must(!FORGED.containsKey(place) || RESOLVED.contains(place + FORGED.get(place)),
                            "Este registro no fue escrito por Hito", "Hito did not write this entry", place);
                    hash = sha256(hash, bytes(entry.get("leaf")));
                    if (SIGNED.containsKey(place)) COMPARED.add(place);
                    must(SIGNED.getOrDefault(place, hex(hash)).equals(hex(hash)), "Historial reescrito hasta", "History rewritten up to", place);
                    if (entry.containsKey("data")) values(leaf, text(entry.get("salt")).split(" "), entry.get("data"), place);
                    if (entry.containsKey("data")) noteExpense(text(leaf.get("event")), fields(entry.get("data")));
                    for (Map<String, String> record : RECORDS.getOrDefault(place, List.of())) compare(record, line, place);
                    RECORDS.remove(place);
                }
            }
            must(SIGNED.containsKey(place), "No hay punto de control que firme hasta", "No checkpoint signs up to", place);
        }
        for (String lost : ERASED.keySet()) must(false, "Falta un dato y no consta su borrado", "A value is missing and its erasure is not recorded", lost);
        for (var left : RECORDS.entrySet()) must(false, "Este dato no consta en el historial", "The record has no audit entry", left.getValue().get(0) + "");
        return entries;
    }

    /**
     * Verifies an entry's values against the hash in its leaf.
     * Each value has its own salt; older entries have one salt for all.
     * An erased value has its 32-byte hash in place of its salt (in older entries, the salt is empty). A later
     * "audit.value-erased" entry must confirm the value that replaced it.
     */
    static void values(Map<String, String> leaf, String[] salts, String data, String place) throws Exception {
        Map<String, String> values = fields(data);
        MessageDigest all = MessageDigest.getInstance("SHA-256");
        int i = 0;
        for (var value : values.entrySet()) {
            byte[] salt = HexFormat.of().parseHex(i < salts.length ? salts[i++] : "");
            if (salt.length == 32) ERASED.put(place + " " + value.getKey(), value.getValue());
            all.update(salt.length == 32 ? salt : sha256(salt, bytes(value.getKey() + ":" + value.getValue())));
        }
        boolean saltPerValue = leaf.containsKey("values");
        String hash = hex(saltPerValue ? all.digest() : sha256(HexFormat.of().parseHex(salts[0]), bytes(data)));
        boolean valid = hash.equals(text(leaf.get(saltPerValue ? "values" : "commitment")));
        if (!valid && salts[0].isEmpty()) ERASED.put(place + " ", data);
        else must(valid, "El registro fue modificado", "The entry was changed", place);
        if (text(leaf.get("event")).equals("audit.value-erased")) {
            String of = text(leaf.get("stream")) + " " + values.get("entry") + " ";
            ERASED.remove(of, values.get("values"));
            for (var replacement : fields(values.get("values")).entrySet()) ERASED.remove(of + replacement.getKey(), replacement.getValue());
        }
    }

    /** Updates EXPENSES if the entry records or annuls an expense. */
    static void noteExpense(String event, Map<String, String> data) {
        if (!HASHES.containsKey("sample.json")) return;
        String id = text(data.getOrDefault("expense", ""));
        if (event.equals("project.money-spent")) EXPENSES.add(expense(id, text(data.get("spentOn")), data.get("amount")));
        if (event.equals("actor.contribution-spent")) EXPENSES.add(expense(id, text(data.get("day")), data.get("moved")));
        if (event.endsWith("-annulled") && !id.isEmpty()) EXPENSES.removeIf(it -> it.startsWith(id));
    }

    static String expense(String id, String day, String amount) {
        return id + "," + day + "," + new BigDecimal(amount.replace("\"", "")).stripTrailingZeros().toPlainString();
    }

    /** Draws a sample of expenses again from candidates.csv, and verifies that an entry records each drawn expense. */
    static void redraw() throws Exception {
        record Candidate(String id, String day, BigDecimal amount, BigDecimal hash) {}
        Map<String, String> sample = fields(Files.readString(HERE.resolve("sample.json")));
        List<String> lines = Files.readAllLines(HERE.resolve("candidates.csv"));
        Map<String, Candidate> candidates = new LinkedHashMap<>();
        for (String line : lines.subList(1, lines.size())) {
            String[] cells = line.split(",");
            BigInteger hash = new BigInteger(1, sha256(bytes(text(sample.get("seed")) + ":" + cells[0])));
            Candidate it = new Candidate(cells[0], cells[1], new BigDecimal(cells[2]), new BigDecimal(hash));
            boolean inPeriod = it.day.compareTo(text(sample.get("from"))) >= 0 && it.day.compareTo(text(sample.get("to"))) <= 0;
            must(candidates.put(it.id, it) == null && it.amount.signum() > 0 && inPeriod, "Candidato incorrecto", "Invalid candidate", line);
        }
        List<Candidate> drawn = candidates.values().stream()
                .sorted((one, other) -> one.hash.multiply(other.amount).compareTo(other.hash.multiply(one.amount)))
                .limit(Long.parseLong(sample.get("size"))).toList();
        List<String> stated = fields(sample.get("drawn")).values().stream().map(Verify::text).toList();
        must(drawn.stream().map(Candidate::id).toList().equals(stated), "La semilla selecciona otros gastos", "The seed selects different expenses", "sample.json");
        for (Candidate it : drawn) {
            String withoutId = expense("", it.day, "" + it.amount);
            must(EXPENSES.remove(it.id + withoutId) || EXPENSES.remove(withoutId),
                    "El gasto no coincide con su registro", "The expense differs from its entry", it.id + withoutId);
        }
    }

    /** Verifies that a record's value, or the SHA-256 of its file, equals the value at the path "at" in its entry. */
    static void compare(Map<String, String> record, String entry, String place) {
        String file = record.containsKey("file") ? text(record.get("file")) : null;
        must(file == null || HASHES.containsKey(file), "Falta un archivo que consta en el historial", "A file that the audit log refers to is missing", record + " | " + place);
        String value = file == null ? record.get("value") : '"' + HASHES.get(file) + '"';
        String logged = entry;
        for (String step : text(record.get("at")).split("/")) logged = fields(logged).getOrDefault(step, "null");
        must(logged.equals(value), "El dato no coincide con el historial", "The record differs from the audit log",
                record + " | " + place + ": " + logged);
    }

    /** Splits a JSON object into its members by name, or a JSON array by index from 0. The values remain raw JSON. */
    static Map<String, String> fields(String json) {
        Map<String, String> fields = new LinkedHashMap<>();
        String name = null;
        boolean quoted = false;
        for (int i = 0, depth = 0, start = 1; i < json.length(); i++) {
            char c = json.charAt(i);
            if (c == '\\') i++;
            else if (c == '"') quoted = !quoted;
            else if (quoted) continue;
            else if (c == '{' || c == '[') depth++;
            else if (c == ':' && depth == 1) {
                name = text(json.substring(start, i));
                start = i + 1;
            } else if (c == ',' && depth == 1 || (c == '}' || c == ']') && --depth == 0) {
                if (name != null || start < i) fields.put(name == null ? "" + fields.size() : name, json.substring(start, i));
                start = i + 1;
            }
        }
        return fields;
    }

    /** Parses a JSON array of flat objects. Returns an empty list for null. */
    static List<Map<String, String>> list(String json) {
        List<Map<String, String>> all = new ArrayList<>();
        if (json != null && json.length() > 2) for (String one : json.substring(1).split("(?<=}),")) all.add(fields(one));
        return all;
    }

    /** Decodes a JSON string literal: removes the quotes and resolves the escapes. */
    static String text(String json) {
        StringBuilder text = new StringBuilder();
        for (int i = 1; i < json.length() - 1; i++) {
            char c = json.charAt(i);
            if (c == '\\') {
                c = json.charAt(++i);
                int at = "bfnrt".indexOf(c);
                if (at >= 0) c = "\b\f\n\r\t".charAt(at);
                if (c == 'u') c = (char) Integer.parseInt(json.substring(i + 1, (i += 4) + 1), 16);
            }
            text.append(c);
        }
        return text.toString();
    }

    static boolean signed(byte[] key, byte[] statement, byte[] signature) throws Exception {
        Signature check = Signature.getInstance("Ed25519");
        check.initVerify(KeyFactory.getInstance("Ed25519").generatePublic(new X509EncodedKeySpec(key)));
        check.update(statement);
        try {
            return check.verify(signature);
        } catch (java.security.SignatureException none) {
            return false;
        }
    }

    static byte[] sha256(byte[]... parts) throws Exception {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        for (byte[] part : parts) digest.update(part);
        return digest.digest();
    }

    static byte[] sha256(Path file) throws Exception {
        MessageDigest digest = MessageDigest.getInstance("SHA-256");
        try (var in = new java.security.DigestInputStream(Files.newInputStream(file), digest)) {
            in.transferTo(java.io.OutputStream.nullOutputStream());
        }
        return digest.digest();
    }

    static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    static String hex(byte[] bytes) {
        return HexFormat.of().formatHex(bytes);
    }

    static void must(boolean condition, String spanish, String english, String what) {
        if (!condition) throw new Wrong(spanish + " / " + english + ": " + what + ("" + HERE).replaceFirst("(.+)", " ($1)"));
    }

    static class Wrong extends RuntimeException {
        Wrong(String what) {
            super(what);
        }
    }
}
