import com.google.gson.JsonObject;
import com.prowidesoftware.swift.model.mx.AbstractMX;
import com.prowidesoftware.swift.model.mx.JaxbContextCacheImpl;
import com.prowidesoftware.swift.model.mx.JaxbContextLoader;
import com.prowidesoftware.swift.model.mx.MxCamt02900109;
import com.prowidesoftware.swift.model.mx.MxCamt05600108;
import com.prowidesoftware.swift.model.mx.MxPacs00200110;
import com.prowidesoftware.swift.model.mx.MxPacs00400109;
import com.prowidesoftware.swift.model.mx.MxPacs00800108;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Reads the .xml files of a directory with Prowide, and prints one line of JSON for each transaction. */
public final class ReadMessages {
  private ReadMessages() {}

  public static void main(String[] arguments) throws IOException {
    // Without a cache, Prowide builds a JAXB context for each message.
    JaxbContextLoader.INSTANCE.setCacheImpl(new JaxbContextCacheImpl());
    var output = new PrintStream(System.out, false, StandardCharsets.UTF_8);
    List<Path> files;
    try (var all = Files.list(Path.of(arguments[0]))) {
      files = all.filter(file -> file.toString().endsWith(".xml")).sorted().toList();
    }
    for (Path file : files) {
      List<JsonObject> rows = read(AbstractMX.parse(Files.readString(file)));
      if (rows.isEmpty()) {
        throw new IOException("Prowide finds no transaction in " + file);
      }
      for (JsonObject row : rows) {
        row.addProperty("file", file.getFileName().toString());
        output.println(row);
      }
    }
    output.flush();
  }

  private static List<JsonObject> read(AbstractMX message) {
    var rows = new ArrayList<JsonObject>();
    if (message instanceof MxPacs00800108 transfers) {
      for (var transfer : transfers.getFIToFICstmrCdtTrf().getCdtTrfTxInf()) {
        JsonObject row = row(rows, "pacs.008.001.08", transfer.getPmtId().getUETR());
        row.addProperty("amount", transfer.getIntrBkSttlmAmt().getValue().toPlainString());
        row.addProperty("currency", transfer.getIntrBkSttlmAmt().getCcy());
        row.addProperty("debtor", transfer.getDbtr().getNm());
        row.addProperty("creditor", transfer.getCdtr().getNm());
        row.addProperty("remittance", transfer.getRmtInf() == null ? null : String.join(" ", transfer.getRmtInf().getUstrd()));
      }
    } else if (message instanceof MxPacs00400109 returns) {
      for (var returned : returns.getPmtRtr().getTxInf()) {
        JsonObject row = row(rows, "pacs.004.001.09", returned.getOrgnlUETR());
        row.addProperty("amount", returned.getRtrdIntrBkSttlmAmt().getValue().toPlainString());
        row.addProperty("currency", returned.getRtrdIntrBkSttlmAmt().getCcy());
        returned.getRtrRsnInf().stream().findFirst().ifPresent(why -> row.addProperty("reason", why.getRsn().getCd()));
      }
    } else if (message instanceof MxCamt05600108 recalls) {
      for (var group : recalls.getFIToFIPmtCxlReq().getUndrlyg()) {
        group.getTxInf().forEach(recall -> row(rows, "camt.056.001.08", recall.getOrgnlUETR()));
      }
    } else if (message instanceof MxCamt02900109 answers) {
      for (var group : answers.getRsltnOfInvstgtn().getCxlDtls()) {
        group.getTxInfAndSts().forEach(answer -> row(rows, "camt.029.001.09", answer.getOrgnlUETR()));
      }
    } else if (message instanceof MxPacs00200110 report) {
      for (var status : report.getFIToFIPmtStsRpt().getTxInfAndSts()) {
        JsonObject row = row(rows, "pacs.002.001.10", status.getOrgnlUETR());
        row.addProperty("status", status.getTxSts());
        status.getStsRsnInf().stream().findFirst().ifPresent(why -> row.addProperty("reason", why.getRsn().getCd()));
      }
      for (var group : report.getFIToFIPmtStsRpt().getOrgnlGrpInfAndSts()) {
        JsonObject row = row(rows, "pacs.002.001.10", null);
        row.addProperty("status", group.getGrpSts());
        group.getStsRsnInf().stream().findFirst().ifPresent(why -> row.addProperty("reason", why.getRsn().getCd()));
      }
    }
    return rows;
  }

  private static JsonObject row(List<JsonObject> rows, String message, String uetr) {
    var row = new JsonObject();
    row.addProperty("message", message);
    row.addProperty("uetr", uetr);
    rows.add(row);
    return row;
  }
}
