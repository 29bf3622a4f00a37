<!-- The libraries of ReadMessages.java. scripts/check-pacs downloads them. -->
<project>
  <modelVersion>4.0.0</modelVersion>
  <groupId>local</groupId><artifactId>read-messages</artifactId><version>1</version>
  <dependencies>
    <dependency>
      <groupId>com.prowidesoftware</groupId><artifactId>pw-iso20022</artifactId><version>SRU2025-10.3.4</version>
    </dependency>
    <dependency><groupId>com.sun.xml.bind</groupId><artifactId>jaxb-impl</artifactId><version>4.0.5</version></dependency>
    <dependency><groupId>com.google.code.gson</groupId><artifactId>gson</artifactId><version>2.11.0</version></dependency>
  </dependencies>
</project>
